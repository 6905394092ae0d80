// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/editor/typingguard.h"

#include <QAbstractButton>
#include <QApplication>
#include <QKeyEvent>
#include <QWidget>

#include <utility>

namespace etcdscope {

TypingGuard::TypingGuard(QWidget &sheet)
    : QObject(&sheet)
    , m_sheet(sheet)
{
    sheet.installEventFilter(this);
}

/// Tab can move the focus out of the sheet, so this filters the whole application while the sheet is shown.
bool TypingGuard::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == &m_sheet && event->type() == QEvent::Show) {
        m_pending.clear();
        m_mayBeTyping = true;
        m_sheet.removeEventFilter(this); // or the sheet's events would be filtered twice
        qApp->installEventFilter(this);
    } else if (watched == &m_sheet && event->type() == QEvent::Hide) {
        qApp->removeEventFilter(this);
        m_sheet.installEventFilter(this);
    }
    if (event->type() != QEvent::KeyPress && event->type() != QEvent::FocusIn)
        return false;
    const QWidget *const focus = m_sheet.window()->focusWidget();
    if (watched != focus || !m_sheet.isVisible())
        return false;
    if (event->type() == QEvent::KeyPress)
        return interceptKeyPress(static_cast<const QKeyEvent &>(*event), *focus);
    const Qt::FocusReason reason = static_cast<const QFocusEvent *>(event)->reason();
    const bool isByTab = reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason;
    if (reason == Qt::MouseFocusReason ||
        (!isByTab && (!m_sheet.isAncestorOf(focus) || focus->inherits("QPlainTextEdit"))))
        m_mayBeTyping = false;
    return false;
}

bool TypingGuard::interceptKeyPress(const QKeyEvent &key, const QWidget &receiver)
{
    constexpr int maxTabs = 4; // more Tab presses are navigation, not indentation
    if (key.modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier))
        return false;
    const bool isOnButton = &receiver == &m_sheet || (m_sheet.isAncestorOf(&receiver) &&
                                                      qobject_cast<const QAbstractButton *>(&receiver));
    if (key.key() == Qt::Key_Tab || key.key() == Qt::Key_Backtab) {
        m_pending += u'\t';
        m_mayBeTyping = m_mayBeTyping && key.key() == Qt::Key_Tab && m_pending.count(u'\t') <= maxTabs;
        return false;
    }
    const bool hasTabbed = m_pending.contains(u'\t');
    if (key.key() == Qt::Key_Space) {
        m_pending += u' ';
        return isOnButton && !hasTabbed;
    }
    const bool isBackspace = key.key() == Qt::Key_Backspace;
    const bool isText = isBackspace || (!key.text().isEmpty() && key.text().front().isPrint());
    if (!isText || !(isOnButton || (m_mayBeTyping && hasTabbed)))
        return false;
    const QString before = m_mayBeTyping ? std::exchange(m_pending, {}) : QString();
    emit typedTextIntercepted(before + (isBackspace ? QStringLiteral("\b") : key.text()));
    return true;
}

} // namespace etcdscope
