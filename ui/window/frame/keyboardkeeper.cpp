// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/keyboardkeeper.h"

#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"

#include <QApplication>
#include <QEvent>

namespace etcdscope {

KeyboardKeeper::KeyboardKeeper(MainWindow &window)
    : QObject(&window)
    , m_window(window)
{
    window.installEventFilter(this);
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, QWidget *now) { focusMoved(now); });
}

bool KeyboardKeeper::eventFilter(QObject *watched, QEvent *event)
{
    // The widget that had the keyboard can have disappeared behind a dialog.
    if (watched == &m_window && event->type() == QEvent::ActivationChange && m_window.isActiveWindow())
        giveBackLater(nullptr);
    return QObject::eventFilter(watched, event);
}

void KeyboardKeeper::focusMoved(QWidget *now)
{
    if (now && now->window() != &m_window)
        return;
    const bool isStray = !now || (m_hadFocus && (!m_focus || !m_focus->isVisible()));
    if (now) {
        m_focus = now;
        m_hadFocus = true;
    }
    if (isStray)
        giveBackLater(now);
}

void KeyboardKeeper::giveBackLater(QWidget *stray)
{
    QMetaObject::invokeMethod(
        this, [this, stray = QPointer<QWidget>(stray)] { giveBack(stray); }, Qt::QueuedConnection);
}

void KeyboardKeeper::giveBack(const QWidget *stray)
{
    SessionView *const view = m_window.currentSession();
    if (view && m_window.isActiveWindow() && !QApplication::activePopupWidget() &&
        QApplication::focusWidget() == stray && !(stray && view->isInWorkspace(*stray)))
        view->focusFirst();
}

} // namespace etcdscope
