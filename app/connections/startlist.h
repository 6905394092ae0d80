// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/common/connectionnames.h"
#include "app/connections/healthchecks.h"
#include "app/storage/healthstore.h"
#include "app/storage/waitingwork.h"
#include "core/profiles/profile.h"
#include "ui/connections/rowstatus.h"

#include <QByteArray>
#include <QList>
#include <QObject>
#include <QPointer>
#include <QString>
#include <QTimer>

#include <utility>

class QSettings;

namespace etcdscope {

class Connections;
class ConnectionsPage;
class Session;
class SessionView;
class WorkKeySource;
struct RecognisedFile;

/// Fills the list of the start page with health, waiting work, addresses and recent files, and carries out
/// what the user asks for there. Files are read by workers, and only while the page is shown.
class StartList final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StartList)

public:
    /// `connections`, `settings` and `workKeys`, which may be null, are borrowed. `stateFolder` is that of
    /// the Application.
    StartList(Connections &connections, QSettings &settings, const QString &stateFolder,
              WorkKeySource *workKeys = nullptr);

    /// Call this for the list of each new start page.
    void fill(ConnectionsPage &page);
    /// Call this for each tab of a connection or an address.
    void follow(SessionView &view);
    /// Lists the session's address among the recent ones once it has opened, so that a typing error is not.
    void rememberAddress(Session &session);
    /// Takes the address off that list. It keeps its row while work is waiting there.
    void forgetAddress(const Session &session);
    void rememberFile(const QString &path, const RecognisedFile &file);

signals:
    /// Show the tab of this saved connection, or open it.
    void connectionRequested(const QUuid &id);
    /// `way` is not saved and has no secrets.
    void addressRequested(const etcdscope::Profile &way);
    void fileRequested(const QString &path);
    void viewRequested(etcdscope::SessionView *view);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Address
    {
        QString id; ///< see shelfName()
        Profile way;
        QString recent; ///< as in the settings; empty = it is only listed for its work
    };

    void look();
    void forgetUnlisted();
    void present();
    [[nodiscard]] QList<Address> addresses() const;
    [[nodiscard]] Profile wayTo(const QString &id, const QString &address) const;
    [[nodiscard]] WaitingWork workAt(const QString &id) const;
    [[nodiscard]] RowStatus statusOf(const QString &id, const QString &place) const;
    void openRecent(const QString &id);
    void removeRecent(const QString &id);
    void openWork(const QString &id);
    void discardWork(const QString &id);

    Connections &m_connections;
    QSettings &m_settings;
    const QString m_workFolder; // empty = there is none
    WorkKeySource *const m_workKeys;
    HealthStore m_health;
    HealthChecks m_checks;
    WorkFiles m_work;
    bool m_isCounting = false;
    QPointer<ConnectionsPage> m_page;
    std::pair<QString, QByteArray> m_wanted; // the next tab with this id shows this workspace
    QTimer m_look;
    QTimer m_presenting; // gathers changes
};

} // namespace etcdscope
