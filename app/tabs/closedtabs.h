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
    /// Both are borrowed, and `restore` owns this object.
    ClosedTabs(MainWindow &window, SessionRestore &restore);

private:
    struct Connection
    {
        RememberedTab tab;
        std::chrono::steady_clock::time_point closedAt;
    };

    void addConnection(QWidget *tab);
    /// Null if no open connection has a closed key.
    [[nodiscard]] KeySpaceView *viewOfLastClosedKey() const;
    void reopenLast();

    MainWindow &m_window;
    SessionRestore &m_restore;
    QList<Connection> m_connections; // the latest last
};

} // namespace etcdscope
