// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/connectionnames.h"
#include "app/connections/healthchecks.h"
#include "app/storage/healthstore.h"
#include "app/storage/waitingwork.h"
#include "core/connections/profiles/profile.h"
#include "ui/connections/list/rowstatus.h"

#include <QByteArray>
#include <QList>
#include <QObject>
#include <QPointer>
#include <QString>
#include <QTimer>

#include <optional>
#include <utility>

class QSettings;

namespace etcdscope {

class Connections;
class ConnectionsPage;
class Session;
class SessionView;
class WorkKeySource;
struct RecognisedFile;

/// Fills the start page's list with connections and their health, unsaved edits, recent addresses and recent
/// files, and handles the list's commands. Local data is read on workers, and only while the page is shown.
class StartList final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StartList)

public:
    /// `connections`, `settings` and `workKeys` are borrowed, and `workKeys` may be null. `stateFolder` is
    /// the Application's folder for local data.
    StartList(Connections &connections, QSettings &settings, const QString &stateFolder,
              WorkKeySource *workKeys = nullptr);

    void attachPage(ConnectionsPage &page);
    /// Call this for each tab of a connection or an address.
    void addTab(SessionView &view);
    /// Brings the tab with this shelfName() to the front. Returns false if it has none that is connected,
    /// since opening such a connection again is a new attempt. With a `basePath`, the tab must also have
    /// that.
    bool showTab(const QString &id, const std::optional<QString> &basePath = {});
    /// Adds the address to the recent ones once the session connects, so a mistyped one is never listed.
    void rememberAddress(Session &session);
    /// Removes the address from the recent ones. Its row stays while it has unsaved work.
    void forgetAddress(const Session &session);
    void rememberFile(const QString &path, const RecognisedFile &file);

signals:
    void openConnectionRequested(const QUuid &id);
    /// Open this address. The profile `way` is not a saved connection, and has no secrets.
    void openAddressRequested(const etcdscope::Profile &way);
    void openFileRequested(const QString &path);
    void showTabRequested(etcdscope::SessionView *view);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Address
    {
        QString id; ///< the base name of the address's local files; see shelfName()
        Profile way;
        QString recent; ///< its entry in the recent list; empty = listed only because it has unsaved edits
    };

    void reloadHealthAndWork();
    void removeUnusedHealthRecords();
    void updateRows();
    [[nodiscard]] QList<Address> addresses() const;
    [[nodiscard]] Profile profileOfAddress(const QString &id, const QString &address) const;
    [[nodiscard]] WaitingWork unsavedWorkOf(const QString &id) const;
    [[nodiscard]] RowStatus statusOf(const QString &id, const QString &place) const;
    void openRecent(const QString &id);
    void removeRecent(const QString &id);
    void openWork(const QString &id);
    void discardWork(const QString &id);

    Connections &m_connections;
    QSettings &m_settings;
    const QString m_workFolder; // empty = no local data is stored
    WorkKeySource *const m_workKeys;
    HealthStore m_health;
    HealthChecks m_checks;
    WorkFiles m_work;
    bool m_isCounting = false;
    QPointer<ConnectionsPage> m_page;
    std::pair<QString, QByteArray> m_wanted; // a connection's ID, and the page to show when its tab opens
    QTimer m_look;
    QTimer m_presenting; // combines a burst of changes into one updateRows()
};

} // namespace etcdscope
