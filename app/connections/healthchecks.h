// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHash>
#include <QList>
#include <QObject>
#include <QPointer>
#include <QString>
#include <QTimer>
#include <QUuid>

#include "app/common/connectionnames.h"

class QWidget;

namespace etcdscope {

class Connections;
class HealthCheck;
class HealthStore;
class SessionView;
struct SessionSettings;

/// Fills a HealthStore: from open tabs, which costs no request, and from checks that the user asks for.
/// Connections and addresses are named by shelfName().
class HealthChecks final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HealthChecks)

public:
    /// Both are borrowed and must outlive this object.
    HealthChecks(HealthStore &store, Connections &connections);

    /// Notes the health of this session's cluster for as long as its tab is open.
    void follow(SessionView &view);
    /// Takes what the tabs know now.
    void readTabs();
    /// The connections and addresses that have a tab.
    [[nodiscard]] QList<QString> followed() const;
    /// The first tab of this connection or address; null if it has none.
    [[nodiscard]] SessionView *tabOf(const QString &id) const;

    /// Asks all saved connections side by side. One that needs a tunnel or a secret that is not in memory is
    /// skipped, see whySkipped(). An open tab answers for its connection.
    void checkAll();
    /// Asks one connection. Like opening it, that may ask for a password and start a tunnel.
    void check(const QUuid &profile, QWidget *window);

    [[nodiscard]] bool isChecking(const QString &id) const { return m_running.contains(id); }
    /// Empty unless the last checkAll() has skipped the connection, and nothing was learned since.
    [[nodiscard]] QString whySkipped(const QString &id) const { return m_skipped.value(id); }

signals:
    /// isChecking() or whySkipped() has changed.
    void changed();

private:
    struct Tab
    {
        QPointer<SessionView> view;
        QString place; ///< of its connection when it was opened
    };

    /// Returns whether the tab knows anything yet.
    bool readTab(const Tab &tab);
    void checkNext();
    void run(const QString &place, const SessionSettings &settings);

    HealthStore &m_store;
    Connections &m_connections;
    QList<Tab> m_tabs;
    QList<QUuid> m_queue;                    // begun one in each turn of the event loop
    QHash<QString, HealthCheck *> m_running; // null = it has not begun yet
    QHash<QString, QString> m_skipped;
    QTimer m_reading;
    QTimer m_next;
};

} // namespace etcdscope
