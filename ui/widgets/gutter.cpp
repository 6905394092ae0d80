// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/gutter.h"

#include "ui/widgets/palette.h"

#include <QAbstractScrollArea>
#include <QApplication>
#include <QPaintEvent>
#include <QPainter>
#include <QWheelEvent>

#include <utility>

namespace etcdscope {

Gutter::Gutter(QWidget *text, Paint paint)
    : QWidget(text)
    , m_paint(std::move(paint))
{
    setObjectName(QStringLiteral("gutter"));
}

QColor gutterColour(const QPalette &palette)
{
    return palette.color(isDark(palette) ? QPalette::AlternateBase : QPalette::Window);
}

void Gutter::paintEvent(QPaintEvent *event)
{
    QPainter painter(this);
    m_paint(painter, event->rect());
}

void Gutter::wheelEvent(QWheelEvent *event)
{
    if (auto *const area = qobject_cast<QAbstractScrollArea *>(parentWidget()))
        QApplication::sendEvent(area->viewport(), event);
}

void Gutter::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::LeftButton)
        emit clicked(event->pos().y());
}

} // namespace etcdscope
