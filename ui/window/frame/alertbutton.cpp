// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/alertbutton.h"

#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QKeyEvent>
#include <QPainter>
#include <QStyleOption>

#include <utility>

namespace etcdscope {

void paintAlertMark(QPainter &painter, const QRectF &place, Severity severity, const QPalette &palette)
{
    const bool isCritical = severity == Severity::Critical;
    const QColor fill = !isCritical       ? QColor(0xd19a2a)
                        : isDark(palette) ? QColor(0xe5484d)
                                          : QColor(0xc62828);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(place.topLeft());
    painter.scale(place.width() / 14, place.height() / 14);
    painter.setPen(QPen(fill, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(fill);
    if (isCritical)
        painter.drawEllipse(QPointF(7, 7), 6, 6);
    else
        painter.drawPolygon(QPolygonF({QPointF(7, 1.25), QPointF(13.25, 12.5), QPointF(0.75, 12.5)}));
    painter.setPen(QPen(isCritical ? Qt::white : Qt::black, 1.6, Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(QPointF(7, isCritical ? 3.8 : 5), QPointF(7, isCritical ? 7.6 : 8.2));
    painter.drawPoint(QPointF(7, isCritical ? 10.3 : 10.9));
    painter.restore();
}

AlertButton::AlertButton(Form form, QWidget *parent)
    : QAbstractButton(parent)
    , m_form(form)
{
    setFont(boldFont(QFont()));
    setCursor(Qt::PointingHandCursor);
    setFocusPolicy(form == Form::Summary ? Qt::TabFocus : Qt::NoFocus);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    hide();
}

void AlertButton::setAlert(const Alert &alert)
{
    if (std::exchange(m_severity, alert.severity) != alert.severity)
        update();
    setText(m_form == Form::Word ? alert.word : alert.summary);
    if (accessibleDescription() != alert.detail) {
        setAccessibleDescription(alert.detail);
        setToolTip(plainToolTip(alert.detail));
    }
    setVisible(bool(alert));
}

int AlertButton::indent() const
{
    return m_form == Form::Summary ? fontMetrics().height() + 4 : 0;
}

QSize AlertButton::sizeHint() const
{
    return {indent() + fontMetrics().size(0, text()).width() + 2, fontMetrics().height() + 2};
}

void AlertButton::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const int side = fontMetrics().height();
    if (m_form == Form::Summary)
        paintAlertMark(painter, QStyle::visualRect(layoutDirection(), rect(), {0, 1, side, side}), m_severity,
                       palette());
    painter.setPen(toneText(palette(), m_severity == Severity::Critical ? Tone::Error : Tone::Warning,
                            QPalette::Window));
    painter.drawText(QStyle::visualRect(layoutDirection(), rect(), rect().adjusted(indent(), 0, 0, 0)),
                     Qt::AlignCenter, text());
    if (hasFocus()) {
        QStyleOptionFocusRect focus;
        focus.initFrom(this);
        style()->drawPrimitive(QStyle::PE_FrameFocusRect, &focus, &painter, this);
    }
}

void AlertButton::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        click();
    else
        QAbstractButton::keyPressEvent(event);
}

} // namespace etcdscope
