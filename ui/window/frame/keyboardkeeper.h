// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPointer>
#include <QWidget>

namespace etcdscope {

class MainWindow;

/// Returns the focus to the open session when it was lost. If a sheet or button disappears while it has the
/// focus, the focus goes nowhere, or to a neighbour outside the session, where the session's shortcuts do not
/// work. The same can happen after a dialog. Owned by the window.
class KeyboardKeeper final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyboardKeeper)

public:
    /// `window` becomes the parent.
    explicit KeyboardKeeper(MainWindow &window);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void focusMoved(QWidget *now);
    /// Returns the focus in the next turn of the event loop, unless it has been moved elsewhere by then.
    void giveBackLater(QWidget *stray);
    void giveBack(const QWidget *stray);

    MainWindow &m_window;
    QPointer<QWidget> m_focus; // the last widget of the window that had the focus
    bool m_hadFocus = false;
};

} // namespace etcdscope
