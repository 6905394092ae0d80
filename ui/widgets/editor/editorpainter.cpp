// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/editorpainter.h"

#include "ui/widgets/editor/brackets.h"
#include "ui/widgets/editor/folding.h"
#include "ui/widgets/editor/gutter.h"
#include "ui/widgets/editor/lineendings.h"
#include "ui/widgets/editor/maskview.h"
#include "ui/widgets/editor/softbreaks.h"
#include "ui/widgets/editor/spacedtextedit.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QAbstractTextDocumentLayout>
#include <QPainter>
#include <QSignalBlocker>
#include <QTextBlock>
#include <QTextLayout>

#include <algorithm>

namespace etcdscope {

EditorPainter::EditorPainter(SpacedTextEdit &editor, const SoftBreaks &breaks, const LineEndings &endings,
                             Folding &folding, const MaskView &masks)
    : m_editor(editor)
    , m_breaks(breaks)
    , m_endings(endings)
    , m_folding(folding)
    , m_masks(masks)
{
}

void EditorPainter::setMarks(std::vector<TextStretch> marks)
{
    if (marks.empty() && m_marks.empty())
        return;
    m_marks = std::move(marks);
    m_editor.viewport()->update();
}

void EditorPainter::updateSelections(bool marksBrackets)
{
    QList<QTextEdit::ExtraSelection> selections;
    QTextCharFormat format;
    format.setBackground(toneEmphasis(m_editor.palette(), Tone::Information));
    format.setForeground(m_editor.palette().text());
    for (const int position : marksBrackets ? matchingBrackets(m_editor.textCursor()) : QList<int>()) {
        QTextCursor bracket(m_editor.document());
        bracket.setPosition(position);
        bracket.setPosition(position + 1, QTextCursor::KeepAnchor);
        selections.append({bracket, format});
    }
    format.setUnderlineStyle(QTextCharFormat::WaveUnderline);
    for (const auto &[place, isError] : m_problems) {
        format.setBackground(toneEmphasis(m_editor.palette(), isError ? Tone::Error : Tone::Warning));
        format.setUnderlineColor(toneText(m_editor.palette(), isError ? Tone::Error : Tone::Warning));
        selections.append({place, format});
    }
    m_editor.setExtraSelections(selections);
}

void EditorPainter::colourVisible(TextSyntax syntax)
{
    // The new colours are for the painting that is just beginning; no other one is needed.
    const QSignalBlocker quiet(m_editor.document()->documentLayout());
    const int bottom = m_editor.viewport()->height();
    qreal top = m_editor.contentOffset().y();
    for (QTextBlock block = m_editor.firstVisibleBlock(); block.isValid() && top < bottom;
         block = block.next()) {
        if (!block.isVisible())
            continue;
        QList<QTextLayout::FormatRange> colours;
        // A part of a long line may begin within a token.
        if (syntax != TextSyntax::Plain && !SoftBreaks::isContinuation(block) &&
            !SoftBreaks::isContinuation(block.next()))
            colours = m_colours.ofLine(block.text(), syntax, m_folding.outline().stateBefore(block));
        colours += m_masks.formatsOf(block);
        if (block.layout()->formats() != colours) {
            block.layout()->setFormats(colours);
            m_editor.document()->markContentsDirty(block.position(), block.length());
        }
        top += m_editor.blockBoundingRect(block).height();
    }
}

void EditorPainter::paintBelowText()
{
    if (m_editor.hasFocus() || !m_editor.isReadOnly()) {
        QPainter painter(m_editor.viewport());
        const QRectF lines = m_editor.linesRect(m_editor.textCursor().block());
        painter.fillRect(QRectF(0, lines.top(), m_editor.viewport()->width(), lines.height()),
                         m_editor.palette().color(QPalette::AlternateBase));
    }
    if (!m_marks.empty())
        paintMarks();
}

void EditorPainter::paintAboveText()
{
    paintFoldsAndMasks();
    if (m_endings.areMixed())
        paintLineEndings();
}

void EditorPainter::paintMarks()
{
    QPainter painter(m_editor.viewport());
    const QColor colour =
        toneEmphasis(m_editor.palette(), Tone::Warning); // the current match has the selection's
    QPointF at = m_editor.contentOffset();
    QTextBlock block = m_editor.firstVisibleBlock();
    auto mark = std::lower_bound(m_marks.begin(), m_marks.end(), block.position(),
                                 [](const TextStretch &m, int position) { return m.to <= position; });
    for (; block.isValid() && at.y() < m_editor.viewport()->height() && mark != m_marks.end();
         block = block.next()) {
        const qreal height = m_editor.blockBoundingRect(block).height();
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
                painter.fillRect(m_editor.withLineSpace(QRectF(at.x() + x, at.y() + line.y(),
                                                               line.cursorToX(lineTo) - x, line.height())),
                                 colour);
            }
            if (mark->to > end)
                break; // it goes on in the next block
        }
        at.ry() += height;
    }
}

QString EditorPainter::foldLabel(const QTextBlock &head)
{
    return QStringLiteral(" … ") + tr("%Ln line(s)", nullptr, Folding::hiddenLines(head));
}

void EditorPainter::paintFoldsAndMasks()
{
    QPainter painter(m_editor.viewport());
    QPointF at = m_editor.contentOffset();
    for (QTextBlock block = m_editor.firstVisibleBlock();
         block.isValid() && at.y() < m_editor.viewport()->height(); block = block.next()) {
        if (!block.isVisible())
            continue;
        const qreal height = m_editor.blockBoundingRect(block).height();
        m_masks.paint(painter, block, at);
        if (const QTextLayout &layout = *block.layout(); Folding::isFolded(block) && layout.lineCount() > 0) {
            painter.setPen(toneText(m_editor.palette(), Tone::Muted));
            const QTextLine last = layout.lineAt(layout.lineCount() - 1);
            painter.drawText(at + QPointF(last.naturalTextRect().right(), last.y() + last.ascent()),
                             foldLabel(block));
        }
        at.ry() += height;
    }
}

void EditorPainter::paintLineEndings()
{
    QPainter painter(m_editor.viewport());
    painter.setPen(toneText(m_editor.palette(), Tone::Muted));
    QFont small = m_editor.font();
    small.setPointSizeF(0.75 * m_editor.fontInfo().pointSizeF());
    painter.setFont(small);
    const int gap = 2 * m_editor.fontMetrics().horizontalAdvance(u' ');
    QPointF at = m_editor.contentOffset();
    for (QTextBlock block = m_editor.firstVisibleBlock();
         block.next().isValid() && at.y() < m_editor.viewport()->height(); block = block.next()) {
        if (!block.isVisible())
            continue;
        const qreal height = m_editor.blockBoundingRect(block).height();
        if (const QTextLayout &layout = *block.layout(); !SoftBreaks::isContinuation(block.next()) &&
                                                         !Folding::isFolded(block) &&
                                                         layout.lineCount() > 0) {
            const QTextLine last = layout.lineAt(layout.lineCount() - 1);
            painter.drawText(at + QPointF(last.naturalTextRect().right() + gap, last.y() + last.ascent()),
                             lineEndingName(LineEndings::before(block.next(), m_endings.usual())));
        }
        at.ry() += height;
    }
}

void EditorPainter::paintGutter(QPainter &painter, const QRect &area, int width, TextSyntax syntax)
{
    const int numbers = width - gutterGap;
    painter.fillRect(area, m_editor.palette().color(QPalette::Base));
    if (syntax == TextSyntax::Facts)
        return;
    painter.fillRect(QRect(0, area.top(), numbers, area.height()), gutterColour(m_editor.palette()));
    painter.setFont(m_editor.font());
    const QColor muted = toneText(m_editor.palette(), Tone::Muted);
    const int lineHeight = textLineHeight(m_editor.fontMetrics());
    const int current = m_breaks.lineOf(m_editor.textCursor().block());
    QTextBlock block = m_editor.firstVisibleBlock();
    QRectF place = m_editor.blockBoundingGeometry(block).translated(m_editor.contentOffset());
    while (block.isValid() && place.top() <= area.bottom()) {
        if (block.isVisible() && place.bottom() >= area.top()) {
            const int line = m_breaks.lineOf(block);
            painter.setPen(line == current ? m_editor.palette().color(QPalette::Text) : muted);
            const QRectF sign(numbers - 10, place.top(), 10, lineHeight);
            const auto problem =
                std::ranges::find(m_problems, block, [](const auto &one) { return one.first.block(); });
            if (problem != m_problems.end())
                paintGlyph(painter, QRectF(1, sign.top(), 12, sign.height()),
                           problem->second ? Glyph::Error : Glyph::Warning,
                           toneText(m_editor.palette(), problem->second ? Tone::Error : Tone::Warning));
            if (const bool isFolded = Folding::isFolded(block);
                isFolded || (syntax != TextSyntax::Plain && m_folding.canFold(block)))
                painter.drawText(sign, Qt::AlignCenter, isFolded ? QStringLiteral("▸") : QStringLiteral("▾"));
            painter.drawText(
                QRectF(0, place.top(), numbers - 10, lineHeight - 1), Qt::AlignRight | Qt::AlignVCenter,
                SoftBreaks::isContinuation(block) ? QStringLiteral("·") : QString::number(line + 1));
        }
        do
            block = block.next();
        while (block.isValid() && !block.isVisible());
        place = QRectF(place.bottomLeft(), m_editor.blockBoundingRect(block).size());
    }
}

} // namespace etcdscope
