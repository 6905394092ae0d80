// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/popover.h"

#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/style/flatshapes.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QStyle>

#include <algorithm>

namespace etcdscope {

Popover::Popover(QWidget &anchor, QWidget &opener, QWidget *page)
    : QWidget(page)
    , m_anchor(anchor)
    , m_opener(opener)
{
    setAccessibleRole(*this, QAccessible::Grouping);
    setAttribute(Qt::WA_NoMousePropagation);
    setFocusPolicy(Qt::ClickFocus);
    hide();
}

void Popover::open()
{
    if (isHidden())
        m_formerFocus = window()->focusWidget();
    show();
    raise();
    updatePosition();
    setFocus(Qt::OtherFocusReason);
}

void Popover::dismiss()
{
    if (isAncestorOf(window()->focusWidget()))
        (m_formerFocus && m_formerFocus->isVisible() ? *m_formerFocus : m_opener)
            .setFocus(Qt::OtherFocusReason);
    hide();
}

void Popover::updatePosition()
{
    constexpr int gap = 4;
    constexpr int margin = 8;
    constexpr int digits = 56;
    const QRect page = parentWidget()->rect();
    const int wanted = std::max(digits * fontMetrics().horizontalAdvance(u'0'), minimumSizeHint().width());
    const int wide = std::min(wanted, page.width() - 2 * margin);
    const int high = hasHeightForWidth() ? heightForWidth(wide) : sizeHint().height();
    const int below = m_anchor.mapTo(parentWidget(), QPoint(0, m_anchor.height())).y() + gap;
    const int top = std::max(std::min(below, page.height() - high), 0);
    setGeometry(QStyle::visualRect(layoutDirection(), page, {page.width() - wide - margin, top, wide, high}));
}

bool Popover::event(QEvent *event)
{
    const QEvent::Type type = event->type();
    if ((type == QEvent::ShortcutOverride || type == QEvent::KeyPress) &&
        static_cast<QKeyEvent *>(event)->key() == Qt::Key_Escape) {
        event->accept();
        if (type == QEvent::KeyPress)
            dismiss();
        return true;
    }
    if (type == QEvent::Show)
        QCoreApplication::instance()->installEventFilter(this);
    else if (type == QEvent::Hide)
        QCoreApplication::instance()->removeEventFilter(this);
    else if (type == QEvent::LayoutRequest && isVisible())
        updatePosition();
    return QWidget::event(event);
}

bool Popover::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if ((type == QEvent::Move || type == QEvent::Resize) && (watched == &m_anchor || watched == parent())) {
        updatePosition();
    } else if ((type == QEvent::MouseButtonPress || type == QEvent::FocusIn) && watched->isWidgetType()) {
        const auto *const other = static_cast<QWidget *>(watched);
        if (other->window() == window() && other != &m_opener && !isAncestorOf(other))
            dismiss();
    }
    return false;
}

void Popover::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    flat::drawBox(painter, rect(), palette().color(QPalette::Window), palette().color(QPalette::Mid));
}

} // namespace etcdscope
