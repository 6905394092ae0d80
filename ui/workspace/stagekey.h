// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAbstractButton>
#include <QEvent>
#include <QKeyEvent>
#include <QObject>
#include <QWidget>

namespace etcdscope {

/// Makes Ctrl+Shift+S press the Stage button of a page, whatever it is the shortcut of elsewhere. The button
/// owns it.
class StageKey final : public QObject
{
public:
    StageKey(QWidget &page, QAbstractButton &button)
        : QObject(&button)
        , m_button(button)
    {
        page.installEventFilter(this);
    }

private:
    bool eventFilter(QObject *, QEvent *event) override
    {
        const bool isPress = event->type() == QEvent::KeyPress;
        if ((!isPress && event->type() != QEvent::ShortcutOverride) ||
            static_cast<QKeyEvent *>(event)->keyCombination() != (Qt::CTRL | Qt::SHIFT | Qt::Key_S))
            return false;
        event->accept();
        if (isPress && m_button.isVisible())
            m_button.click();
        return true;
    }

    QAbstractButton &m_button;
};

} // namespace etcdscope
