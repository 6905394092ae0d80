// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/codeeditor.h"

#include "ui/widgets/editor/brackets.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/folding.h"
#include "ui/widgets/editor/gutter.h"
#include "ui/widgets/editor/maskview.h"
#include "ui/widgets/editor/softbreaks.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QAbstractTextDocumentLayout>
#include <QPaintEvent>
#include <QPainter>
#include <QSignalBlocker>
#include <QTextBlock>
#include <QTextLayout>

#include <algorithm>

namespace etcdscope {

QString CodeEditor::foldLabel(const QTextBlock &head)
{
    return QStringLiteral(" … ") + tr("%Ln line(s)", nullptr, Folding::hiddenLines(head));
}

void CodeEditor::paintFoldsAndMasks()
{
    QPainter painter(viewport());
    QPointF at = contentOffset();
    for (QTextBlock block = firstVisibleBlock(); block.isValid() && at.y() < viewport()->height();
         block = block.next()) {
        if (!block.isVisible())
            continue;
        const qreal height = blockBoundingRect(block).height();
        m_maskView->paint(painter, block, at);
        if (const QTextLayout &layout = *block.layout(); Folding::isFolded(block) && layout.lineCount() > 0) {
            painter.setPen(toneText(palette(), Tone::Muted));
            const QTextLine last = layout.lineAt(layout.lineCount() - 1);
            painter.drawText(at + QPointF(last.naturalTextRect().right(), last.y() + last.ascent()),
                             foldLabel(block));
        }
        at.ry() += height;
    }
}

void CodeEditor::paintEvent(QPaintEvent *event)
{
    QAbstractTextDocumentLayout *const layout = document()->documentLayout();
    const QSizeF size = layout->documentSize();
    colourVisible();
    if (!m_masks->table().isEmpty() &&
        layout->documentSize() != size) // masks get their width with the colours
        emit layout->documentSizeChanged(layout->documentSize());
    if (hasFocus() || !isReadOnly()) {
        QPainter painter(viewport());
        const QRectF lines = linesRect(textCursor().block());
        painter.fillRect(QRectF(0, lines.top(), viewport()->width(), lines.height()),
                         palette().color(QPalette::AlternateBase));
    }
    if (!m_marks.empty())
        paintMarks();
    SpacedTextEdit::paintEvent(event);
    paintFoldsAndMasks();
    if (mixesLineEndings())
        paintLineEndings();
}

void CodeEditor::paintLineEndings()
{
    QPainter painter(viewport());
    painter.setPen(toneText(palette(), Tone::Muted));
    QFont small = font();
    small.setPointSizeF(0.75 * fontInfo().pointSizeF());
    painter.setFont(small);
    const int gap = 2 * fontMetrics().horizontalAdvance(u' ');
    QPointF at = contentOffset();
    for (QTextBlock block = firstVisibleBlock(); block.next().isValid() && at.y() < viewport()->height();
         block = block.next()) {
        if (!block.isVisible())
            continue;
        const qreal height = blockBoundingRect(block).height();
        if (const QTextLayout &layout = *block.layout(); !SoftBreaks::isContinuation(block.next()) &&
                                                         !Folding::isFolded(block) &&
                                                         layout.lineCount() > 0) {
            const QTextLine last = layout.lineAt(layout.lineCount() - 1);
            painter.drawText(at + QPointF(last.naturalTextRect().right() + gap, last.y() + last.ascent()),
                             lineEndingName(endingBefore(block.next(), lineEnding())));
        }
        at.ry() += height;
    }
}

void CodeEditor::colourVisible()
{
    m_settingText = true;
    // The new colours are for the painting that is just beginning; no other one is needed.
    const QSignalBlocker quiet(document()->documentLayout());
    const int bottom = viewport()->height();
    qreal top = contentOffset().y();
    for (QTextBlock block = firstVisibleBlock(); block.isValid() && top < bottom; block = block.next()) {
        if (!block.isVisible())
            continue;
        QList<QTextLayout::FormatRange> colours;
        // A part of a long line may begin within a token.
        if (m_syntax != TextSyntax::Plain && !SoftBreaks::isContinuation(block) &&
            !SoftBreaks::isContinuation(block.next()))
            colours = m_colours.ofLine(block.text(), m_syntax, m_folding->outline().stateBefore(block));
        colours += m_maskView->formatsOf(block);
        if (block.layout()->formats() != colours) {
            block.layout()->setFormats(colours);
            document()->markContentsDirty(block.position(), block.length());
        }
        top += blockBoundingRect(block).height();
    }
    m_settingText = false;
}

void CodeEditor::paintMarks()
{
    QPainter painter(viewport());
    const QColor colour = toneEmphasis(palette(), Tone::Warning); // the current match has the selection's
    QPointF at = contentOffset();
    QTextBlock block = firstVisibleBlock();
    auto mark = std::lower_bound(m_marks.begin(), m_marks.end(), block.position(),
                                 [](const TextStretch &m, int position) { return m.to <= position; });
    for (; block.isValid() && at.y() < viewport()->height() && mark != m_marks.end(); block = block.next()) {
        const qreal height = blockBoundingRect(block).height();
        const int end = block.position() + block.length();
        for (; mark != m_marks.end() && mark->from < end; ++mark) {
            const QTextLayout &layout = *block.layout();
            const int from = std::max(0, mark->from - block.position());
            const int to = std::min(mark->to - block.position(), block.length() - 1);
            for (int i = 0; block.isVisible() && i < layout.lineCount(); ++i) {
                const QTextLine line = layout.lineAt(i);
                const int lineFrom = std::max(from, line.textStart());
                const int lineTo = std::min(to, line.textStart() + line.textLength());
                if (lineFrom >= lineTo)
                    continue;
                const qreal x = line.cursorToX(lineFrom);
                painter.fillRect(withLineSpace(QRectF(at.x() + x, at.y() + line.y(),
                                                      line.cursorToX(lineTo) - x, line.height())),
                                 colour);
            }
            if (mark->to > end)
                break; // it goes on in the next block
        }
        at.ry() += height;
    }
}

void CodeEditor::resizeEvent(QResizeEvent *event)
{
    // Qt lays out the whole document again when the width changes, also without wrapping, where nothing
    // depends on it.
    const bool wraps = lineWrapMode() != QPlainTextEdit::NoWrap;
    QResizeEvent sameWidth(event->size(), QSize(event->size().width(), event->oldSize().height()));
    QPlainTextEdit::resizeEvent(wraps ? event : &sameWidth);
    // A row that appears, such as that of a syntax error, must not cover what is being typed.
    if (const int bottom = hasFocus() ? cursorRect().bottom() : -1;
        bottom >= event->size().height() && bottom < event->oldSize().height())
        ensureCursorVisible();
    placeGutter();
}

void CodeEditor::changeEvent(QEvent *event)
{
    QPlainTextEdit::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        updateLook();
    else if (event->type() == QEvent::FontChange)
        updateGutter();
}

void CodeEditor::updateLook()
{
    setTabStopDistance((m_syntax == TextSyntax::Facts ? 16 : 4) * fontMetrics().horizontalAdvance(u' '));
    m_colours.setPalette(palette());
    m_gutter->update();
    viewport()->update();
}

void CodeEditor::updateGutter()
{
    const auto digits = std::max<qsizetype>(3, QString::number(m_breaks->lineCount()).size());
    const int numbers = int(digits) * fontMetrics().horizontalAdvance(u'0') + 23 + gutterGap;
    const QMargins margins(m_syntax == TextSyntax::Facts ? 12 : numbers, 0, 0, 0);
    if (viewportMargins() != margins)
        setViewportMargins(margins);
    placeGutter();
}

void CodeEditor::placeGutter()
{
    const QRect inside = contentsRect();
    m_gutter->setGeometry(inside.left(), inside.top(), viewportMargins().left(), viewport()->height());
}

void CodeEditor::paintGutter(QPainter &painter, const QRect &area)
{
    const int numbers = m_gutter->width() - gutterGap;
    painter.fillRect(area, palette().color(QPalette::Base));
    if (m_syntax == TextSyntax::Facts)
        return;
    painter.fillRect(QRect(0, area.top(), numbers, area.height()), gutterColour(palette()));
    painter.setFont(font());
    const QColor muted = toneText(palette(), Tone::Muted);
    const int lineHeight = textLineHeight(fontMetrics());
    const int current = m_breaks->lineOf(textCursor().block());
    QTextBlock block = firstVisibleBlock();
    QRectF place = blockBoundingGeometry(block).translated(contentOffset());
    while (block.isValid() && place.top() <= area.bottom()) {
        if (block.isVisible() && place.bottom() >= area.top()) {
            const int line = m_breaks->lineOf(block);
            painter.setPen(line == current ? palette().color(QPalette::Text) : muted);
            const QRectF sign(numbers - 10, place.top(), 10, lineHeight);
            const auto problem =
                std::ranges::find(m_problems, block, [](const auto &one) { return one.first.block(); });
            if (problem != m_problems.end())
                paintGlyph(painter, QRectF(1, sign.top(), 12, sign.height()),
                           problem->second ? Glyph::Error : Glyph::Warning,
                           toneText(palette(), problem->second ? Tone::Error : Tone::Warning));
            if (const bool isFolded = Folding::isFolded(block);
                isFolded || (m_syntax != TextSyntax::Plain && m_folding->canFold(block)))
                painter.drawText(sign, Qt::AlignCenter, isFolded ? QStringLiteral("▸") : QStringLiteral("▾"));
            painter.drawText(
                QRectF(0, place.top(), numbers - 10, lineHeight - 1), Qt::AlignRight | Qt::AlignVCenter,
                SoftBreaks::isContinuation(block) ? QStringLiteral("·") : QString::number(line + 1));
        }
        do
            block = block.next();
        while (block.isValid() && !block.isVisible());
        place = QRectF(place.bottomLeft(), blockBoundingRect(block).size());
    }
}

void CodeEditor::updateSelections()
{
    QList<QTextEdit::ExtraSelection> selections;
    QTextCharFormat format;
    format.setBackground(toneEmphasis(palette(), Tone::Information));
    format.setForeground(palette().text());
    for (const int position : m_syntax == TextSyntax::Plain || m_settingText || !hasFocus()
                                  ? QList<int>()
                                  : matchingBrackets(textCursor())) {
        QTextCursor bracket(document());
        bracket.setPosition(position);
        bracket.setPosition(position + 1, QTextCursor::KeepAnchor);
        selections.append({bracket, format});
    }
    format.setUnderlineStyle(QTextCharFormat::WaveUnderline);
    for (const auto &[place, isError] : m_problems) {
        format.setBackground(toneEmphasis(palette(), isError ? Tone::Error : Tone::Warning));
        format.setUnderlineColor(toneText(palette(), isError ? Tone::Error : Tone::Warning));
        selections.append({place, format});
    }
    setExtraSelections(selections);
}

} // namespace etcdscope
