// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/keyhint.h"

#include "ui/widgets/style/flatshapes.h"
#include "ui/widgets/style/palette.h"

#include <QPainter>

namespace etcdscope {

KeyHint::KeyHint(const QString &key, QWidget *parent)
    : QLabel(key, parent)
{
    setTextFormat(Qt::PlainText);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    QFont small = font();
    small.setPointSizeF(small.pointSizeF() * 7.5 / 9);
    setFont(small);
}

QSize KeyHint::sizeHint() const
{
    return {fontMetrics().horizontalAdvance(text()) + 10, fontMetrics().height() + 3};
}

void KeyHint::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    flat::drawBox(painter, rect(), palette().color(QPalette::Base), palette().color(QPalette::Midlight));
    painter.setPen(toneText(palette(), Tone::Muted));
    painter.drawText(rect(), Qt::AlignCenter, text());
}

} // namespace etcdscope
