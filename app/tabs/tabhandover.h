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
/// revisions and what each page shows. Then the former tab is closed. Until then, both tabs stay open, so a
/// wrong setting loses nothing. The new tab owns this object.
class TabHandover final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TabHandover)

public:
    /// False if the tab has nothing that its connection would not find on disk.
    [[nodiscard]] static bool isNeeded(SessionView &former);

    TabHandover(MainWindow &window, SessionView &former, SessionView &next);

private:
    /// The keys of the same cluster and API in the new tab, or null.
    [[nodiscard]] KeySpace *destinationOf(Link &link) const;
    [[nodiscard]] bool isReady() const;
    void finishIfReady();

    MainWindow &m_window;
    QPointer<SessionView> m_former;
    SessionView &m_next;
    QTimer m_poll;
};

} // namespace etcdscope
