// SPDX-License-Identifier: Apache-2.0
#include "ui/review/checkmark.h"

#include "ui/widgets/flatshapes.h"
#include "ui/widgets/glyphs.h"

#include <QApplication>
#include <QPainter>

namespace etcdscope {

void paintCheckMark(QPainter &painter, const QRect &box, Qt::CheckState state)
{
    if (state == Qt::Unchecked)
        return;
    const QPalette accent = QApplication::palette(); // a list's own palette has only a pale highlight
    const QColor mark = accent.color(QPalette::Active, QPalette::HighlightedText);
    const QColor fill = accent.color(QPalette::Active, QPalette::Highlight);
    flat::drawBox(painter, box, fill, fill);
    if (state == Qt::Checked)
        paintGlyph(painter, box.adjusted(1, 1, -1, -1), Glyph::Check, mark);
    else
        painter.fillRect(box.left() + 3, box.center().y(), box.width() - 6, 2, mark);
}

} // namespace etcdscope
