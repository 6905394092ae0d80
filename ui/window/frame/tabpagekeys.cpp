// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/tabpagekeys.h"

#include "ui/window/frame/focusactions.h"

#include <QAction>
#include <QApplication>
#include <QKeyEvent>
#include <QTabBar>
#include <QTabWidget>

namespace etcdscope {

TabPageKeys::TabPageKeys(QWidget &window, const QTabWidget &tabs, QAction &next, QAction &previous)
    : QObject(&window)
    , m_window(window)
    , m_tabs(tabs)
    , m_next(next)
    , m_previous(previous)
{
    qApp->installEventFilter(this);
}

bool TabPageKeys::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::KeyPress && event->type() != QEvent::ShortcutOverride)
        return false;
    const auto &key = *static_cast<QKeyEvent *>(event);
    if ((key.key() != Qt::Key_PageDown && key.key() != Qt::Key_PageUp) ||
        (key.modifiers() & ~Qt::KeypadModifier) != Qt::ControlModifier || watched != m_window.focusWidget() ||
        m_tabs.count() < 2)
        return false;
    const QAction *const ofPage = actionAtFocus(m_window.focusWidget(), Qt::CTRL | Qt::Key_PageDown);
    if (const auto *const bar = ofPage ? ofPage->parent()->findChild<QTabBar *>() : nullptr;
        bar && bar->count() > 1)
        return false;
    event->accept();
    if (event->type() == QEvent::KeyPress)
        (key.key() == Qt::Key_PageDown ? m_next : m_previous).trigger();
    return true;
}

} // namespace etcdscope
