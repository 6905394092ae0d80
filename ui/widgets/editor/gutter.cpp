// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/gutter.h"

#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QPaintEvent>
#include <QPainter>
#include <QPlainTextEdit>
#include <QWheelEvent>

#include <utility>

namespace etcdscope {

Gutter::Gutter(QPlainTextEdit *text, Paint paint)
    : QWidget(text)
    , m_paint(std::move(paint))
{
    setObjectName(QStringLiteral("gutter"));
    connect(text, &QPlainTextEdit::updateRequest, this, [this](const QRect &area, int dy) {
        if (dy != 0)
            scroll(0, dy);
        else
            update(0, area.y(), width(), area.height());
    });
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
