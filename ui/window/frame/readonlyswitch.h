// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/session/relock.h"

#include <QObject>

class QAction;
class QMenu;
class QSettings;
class QWidget;

namespace etcdscope {

class ActionRegistry;
class MessageStack;
class Session;

/// Lets the user make a session read-only or writable. It has the action for that, the question before a
/// production cluster becomes writable, and the idle time after which such a session becomes read-only again
/// (see Relock). It also informs the user about the change. While the session is read-only, all actions in
/// its view that write are disabled with that reason. Owned by the view.
class ReadOnlySwitch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReadOnlySwitch)

public:
    static constexpr auto idleSetting = "session/relockMinutes"; ///< 0 = never

    /// Everything is borrowed. `view` becomes the parent; `messages` shows messages to the user.
    ReadOnlySwitch(Session &session, QWidget &view, MessageStack &messages, ActionRegistry &actions,
                   QSettings &settings);

    /// Checkable. Checked = read-only.
    [[nodiscard]] QAction *action() const { return m_toggle; }
    /// The menu for the idle time. Null for sessions that are not production.
    [[nodiscard]] QMenu *idleMenu() const { return m_idleMenu; }
    [[nodiscard]] Relock &relock() { return m_relock; }

    /// Makes the session writable. Asks the user first if the cluster is production.
    void requestUnlock();

protected:
    bool eventFilter(QObject *object, QEvent *event) override;

private:
    void buildIdleMenu(ActionRegistry &actions);
    void toggled(bool readOnly);
    void update();
    void ask();
    void announce(qint64 left);
    [[nodiscard]] QString afterwards() const;

    Session &m_session;
    QWidget &m_view;
    MessageStack &m_messages;
    ActionRegistry &m_actions;
    QSettings &m_settings;
    Relock m_relock;
    QAction *m_toggle;
    QAction *m_unlock; // offered where something cannot be written
    QMenu *m_idleMenu = nullptr;
};

} // namespace etcdscope
