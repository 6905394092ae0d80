// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPointer>
#include <QTimer>

namespace etcdscope {

class KeySpace;
class Link;
class MainWindow;
class SessionView;

/// Replaces a tab by one with other settings, without losing its work. Once the new tab has reached the same
/// cluster, it takes over the unsaved edits, the stage, the change history, the preferences, the times of
/// revisions and the state of each page. Then the former tab is closed. Until then, both tabs stay open, so a
/// wrong setting loses nothing. The new tab owns this object.
class TabHandover final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TabHandover)

public:
    /// True if reopening would lose work: the tab has no saved connection, or has work only in memory.
    [[nodiscard]] static bool wouldReopeningLoseWork(SessionView &former);

    TabHandover(MainWindow &window, SessionView &former, SessionView &next);

private:
    /// The key space of the new tab that has the same address and API as `link`, or null.
    [[nodiscard]] KeySpace *destinationOf(Link &link) const;
    [[nodiscard]] bool canMoveWorkToNewTab() const;
    void finishIfReady();

    MainWindow &m_window;
    QPointer<SessionView> m_former;
    SessionView &m_next;
    QTimer m_poll;
};

} // namespace etcdscope
