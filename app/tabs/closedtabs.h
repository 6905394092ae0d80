// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/tabs/rememberedtabs.h"

#include <QList>
#include <QObject>

#include <chrono>

class QWidget;

namespace etcdscope {

class KeySpaceView;
class MainWindow;
class SessionRestore;

/// The command Reopen Closed. It brings back the key or the connection that was closed last, in any tab.
/// Closed connections are kept only in memory, and reopen like the tabs of an earlier run.
class ClosedTabs final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClosedTabs)

public:
    ClosedTabs(MainWindow &window, SessionRestore &restore);

private:
    struct Connection
    {
        RememberedTab tab;
        std::chrono::steady_clock::time_point closedAt;
    };

    void rememberClosedConnectionTab(QWidget *tab);
    /// The view in which a key tab was closed most recently. Null if no key tab can be reopened.
    [[nodiscard]] KeySpaceView *viewOfLastClosedKey() const;
    void reopenLast();

    MainWindow &m_window;
    SessionRestore &m_restore;
    QList<Connection> m_connections; // in the order of closing
};

} // namespace etcdscope
