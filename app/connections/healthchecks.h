// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHash>
#include <QList>
#include <QObject>
#include <QPointer>
#include <QString>
#include <QTimer>
#include <QUuid>

#include "app/cli/connectionnames.h"

class QWidget;

namespace etcdscope {

class Connections;
class HealthCheck;
class HealthStore;
class SessionView;
struct SessionSettings;

/// Writes the health of clusters to a HealthStore. It comes from open tabs, which costs no request, and from
/// checks that the user starts. An `id` is the shelfName() of a saved connection or of a typed address.
class HealthChecks final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HealthChecks)

public:
    /// Both are borrowed and must outlive this object.
    HealthChecks(HealthStore &store, Connections &connections);

    /// Records the health of this tab's cluster for as long as the tab is open.
    void addTab(SessionView &view);
    /// Copies the health that each open tab knows now to the store.
    void recordHealthOfTabs();
    [[nodiscard]] QList<QString> idsWithTabs() const;
    /// The first tab of this connection or address; null if it has none.
    [[nodiscard]] SessionView *tabOf(const QString &id) const;

    /// Checks all saved connections in parallel, except those whose health an open tab knows. A connection is
    /// skipped if it needs a tunnel, or a secret that is not in memory. See whySkipped().
    void checkAll();
    /// Checks one connection. This may ask for a password and start a tunnel, as opening it does.
    void check(const QUuid &profile, QWidget *window);

    [[nodiscard]] bool isChecking(const QString &id) const { return m_running.contains(id); }
    /// Empty unless the last checkAll() has skipped the connection, and nothing was learned since.
    [[nodiscard]] QString whySkipped(const QString &id) const { return m_skipped.value(id); }

signals:
    /// isChecking() or whySkipped() has changed.
    void checkStatusChanged();

private:
    struct Tab
    {
        QPointer<SessionView> view;
        QString place; ///< the saved connection's addresses at the time when the tab was opened
    };

    /// Copies the tab's health to the store. Returns false if the tab has no usable verdict.
    bool recordHealthOfTab(const Tab &tab);
    void checkNext();
    void startCheck(const QString &place, const SessionSettings &settings);

    HealthStore &m_store;
    Connections &m_connections;
    QList<Tab> m_tabs;
    QList<QUuid> m_queue;                    // connections to check; one starts per event loop turn
    QHash<QString, HealthCheck *> m_running; // null = the check has not started yet
    QHash<QString, QString> m_skipped;
    QTimer m_reading;
    QTimer m_next;
};

} // namespace etcdscope
