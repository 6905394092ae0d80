// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/spacedtextedit.h"

#include <QDropEvent>
#include <QEvent>
#include <QFontMetrics>
#include <QMouseEvent>
#include <QPaintEvent>
#include <QPainter>
#include <QPalette>
#include <QPlainTextDocumentLayout>
#include <QPlainTextEdit>
#include <QStyle>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>
#include <QTextLayout>
#include <QTextLine>

#include <algorithm>
#include <cmath>

namespace etcdscope {

namespace {

qreal spaceAbove(qreal lineHeight, qreal characterHeight)
{
    return std::floor(std::max<qreal>(0, lineHeight - characterHeight) / 2);
}

/// Adds the line spacing in blockBoundingRect(), which Qt calls before it paints or hit-tests a block.
class SpacedLayout final : public QPlainTextDocumentLayout
{
public:
    using QPlainTextDocumentLayout::QPlainTextDocumentLayout;

    [[nodiscard]] QRectF blockBoundingRect(const QTextBlock &block) const override
    {
        QRectF rect = QPlainTextDocumentLayout::blockBoundingRect(block);
        if (!block.isValid() || !block.isVisible())
            return rect;
        const qreal height = textLineHeight(QFontMetrics(document()->defaultFont()));
        qreal top = 0;
        for (int i = 0; i < block.layout()->lineCount(); ++i) {
            QTextLine line = block.layout()->lineAt(i);
            line.setPosition({line.x(), top + spaceAbove(height, line.height())});
            top += std::max(height, line.height());
        }
        rect.setHeight(top + (block.next().isValid() ? 0 : document()->documentMargin()));
        return rect;
    }
};

} // namespace

int textLineHeight(const QFontMetrics &metrics)
{
    return qRound(metrics.height() * 1.2);
}

SpacedTextEdit::SpacedTextEdit(QWidget *parent)
    : QPlainTextEdit(parent)
{
    auto *const text = new QTextDocument(this);
    text->setDocumentLayout(new SpacedLayout(text));
    text->setDefaultFont(font());
    setDocument(text);
}

QRectF SpacedTextEdit::linesRect(const QTextBlock &block) const
{
    return blockBoundingGeometry(block)
        .translated(contentOffset())
        .adjusted(0, 0, 0, block.next().isValid() ? 0 : -document()->documentMargin());
}

QRectF SpacedTextEdit::withLineSpace(const QRectF &characters) const
{
    const qreal height = textLineHeight(fontMetrics());
    return {characters.x(), characters.y() - spaceAbove(height, characters.height()), characters.width(),
            std::max(height, characters.height())};
}

/// Moves a mouse position in the gap between two lines onto the nearer line. In the gap, Qt would ignore the
/// x coordinate, and put the cursor at the line's start or end.
QPointF SpacedTextEdit::snapToNearestLine(const QPointF &point) const
{
    const QTextBlock block = cursorForPosition(point.toPoint()).block();
    const QPointF origin = linesRect(block).topLeft();
    for (int i = 0; i < block.layout()->lineCount(); ++i) {
        const QRectF characters = block.layout()->lineAt(i).rect().translated(origin);
        const QRectF whole = withLineSpace(characters);
        if (point.y() >= whole.top() - 0.5 && point.y() < whole.bottom() + 0.5)
            return {point.x(), std::max(characters.top() + 1, std::min(point.y(), characters.bottom() - 1))};
    }
    return point;
}

bool SpacedTextEdit::viewportEvent(QEvent *event)
{
    const auto deliver = [this, event](QEvent &moved) {
        moved.setAccepted(event->isAccepted());
        const bool isHandled = QPlainTextEdit::viewportEvent(&moved);
        event->setAccepted(moved.isAccepted());
        return isHandled;
    };
    switch (event->type()) {
    case QEvent::MouseButtonPress:
    case QEvent::MouseButtonDblClick:
    case QEvent::MouseButtonRelease:
    case QEvent::MouseMove: {
        const auto *const mouse = static_cast<QMouseEvent *>(event);
        QMouseEvent moved(mouse->type(), snapToNearestLine(mouse->position()), mouse->scenePosition(),
                          mouse->globalPosition(), mouse->button(), mouse->buttons(), mouse->modifiers(),
                          mouse->source(), mouse->pointingDevice());
        moved.setTimestamp(mouse->timestamp());
        return deliver(moved);
    }
    case QEvent::DragMove:
    case QEvent::Drop: {
        auto *const drop = static_cast<QDropEvent *>(event);
#if QT_VERSION >= QT_VERSION_CHECK(6, 12, 0)
        const QPointF place = snapToNearestLine(drop->position());
#else
        const QPoint place = snapToNearestLine(drop->position()).toPoint();
#endif
        QDragMoveEvent moved(place, drop->possibleActions(), drop->mimeData(), drop->buttons(),
                             drop->modifiers(), drop->type());
        moved.setDropAction(drop->dropAction());
        const bool isHandled = deliver(moved);
        drop->setDropAction(moved.dropAction());
        return isHandled;
    }
    default:
        return QPlainTextEdit::viewportEvent(event);
    }
}

void SpacedTextEdit::paintEvent(QPaintEvent *event)
{
    if (textCursor().hasSelection())
        paintSelectionGaps();
    QPlainTextEdit::paintEvent(event);
}

/// Fills the line spacing in a selection. Qt paints only the height of the characters, which leaves stripes.
void SpacedTextEdit::paintSelectionGaps()
{
    QPainter painter(viewport());
    const QBrush brush =
        palette().brush(hasFocus() ? QPalette::Active : QPalette::Inactive, QPalette::Highlight);
    const bool fillsWidth = style()->styleHint(QStyle::SH_RichText_FullWidthSelection, nullptr, this) != 0;
    QPointF origin = contentOffset();
    for (QTextBlock block = firstVisibleBlock(); block.isValid() && origin.y() < viewport()->height();
         block = block.next()) {
        const qreal height = blockBoundingRect(block).height();
        const int from = textCursor().selectionStart() - block.position();
        const int to = textCursor().selectionEnd() - block.position();
        for (int i = 0; block.isVisible() && i < block.layout()->lineCount(); ++i) {
            const QTextLine line = block.layout()->lineAt(i);
            const int end = line.textStart() + line.textLength();
            if (from > end || to <= line.textStart())
                continue;
            QRectF selected = line.rect().translated(origin);
            selected.setLeft(origin.x() + line.cursorToX(std::max(from, line.textStart())));
            selected.setRight(fillsWidth && to > end ? viewport()->width() - document()->documentMargin()
                                                     : origin.x() + line.cursorToX(std::min(to, end)));
            if (!fillsWidth && to > end) // add the width that Qt paints for a selected line break
                selected.setWidth(selected.width() + line.height() / 4);
            painter.fillRect(withLineSpace(selected), brush);
        }
        origin.ry() += height;
    }
}

} // namespace etcdscope
