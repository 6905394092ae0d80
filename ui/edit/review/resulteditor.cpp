// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/resulteditor.h"

#include "ui/widgets/editor/softbreaks.h"
#include "ui/widgets/style/palette.h"

#include <QPainter>
#include <QTextBlock>

#include <algorithm>

namespace etcdscope {

ResultEditor::ResultEditor(QWidget *parent)
    : CodeEditor(parent)
{
    setObjectName(QStringLiteral("resolveResult"));
    setAccessibleName(tr("Result"));
    setFrameShape(QFrame::NoFrame);
    m_pause.setSingleShot(true);
    m_pause.setInterval(200);
    connect(&m_pause, &QTimer::timeout, this, &ResultEditor::updateResolution);
    connect(this, &CodeEditor::edited, this, [this] {
        constexpr int largeText = 64 * 1024;
        m_redo.clear();
        document()->characterCount() > largeText ? m_pause.start() : updateResolution();
    });
    connect(this, &CodeEditor::undoExhausted, this, [this] { undoOrRedo(m_undo, m_redo); });
    connect(this, &CodeEditor::redoExhausted, this, [this] { undoOrRedo(m_redo, m_undo); });
}

void ResultEditor::setMerge(const Merge &merge)
{
    m_isBinary = merge.binary;
    m_undo.clear();
    m_redo.clear();
    setEditable(!m_isBinary);
    load(Resolution(merge));
}

const Resolution &ResultEditor::resolution()
{
    if (m_pause.isActive())
        updateResolution();
    return m_current;
}

void ResultEditor::updateResolution()
{
    m_pause.stop();
    m_current = m_loaded.afterEdit(bytes());
    findConflictLines();
    emit resolutionChanged();
}

void ResultEditor::accept(qsizetype conflict, Resolution::Choice choice)
{
    Resolution next = resolution();
    if (next.text() != m_loaded.text())
        m_undo += m_loaded;
    next.accept(conflict, choice);
    m_redo = {next};
    undoOrRedo(m_redo, m_undo);
}

void ResultEditor::undoOrRedo(QList<Resolution> &from, QList<Resolution> &to)
{
    if (from.isEmpty())
        return;
    to += resolution();
    load(from.takeLast());
    emit resolutionChanged();
}

void ResultEditor::load(const Resolution &loaded)
{
    m_pause.stop();
    m_loaded = m_current = loaded;
    m_conflictLines.clear(); // replacing the text moves the cursor, which must not select a conflict
    updateBytes(m_isBinary ? QByteArray() : loaded.text());
    findConflictLines();
}

void ResultEditor::findConflictLines()
{
    m_conflictLines.clear();
    const QByteArrayView text = m_current.text();
    // In the editor, a CR alone ends a line too.
    const auto breaks = [](QByteArrayView part) {
        return part.count('\n') + part.count('\r') - part.count("\r\n");
    };
    qsizetype line = 0;
    qsizetype offset = 0;
    for (const Resolution::Conflict &conflict : m_current.conflicts()) {
        line += breaks(text.sliced(offset, conflict.from - offset));
        offset = conflict.from;
        const QByteArrayView own = text.sliced(offset, conflict.to - offset);
        m_conflictLines += LineRange{line, breaks(own) + (own.endsWith('\n') ? 0 : 1)};
    }
    viewport()->update();
}

void ResultEditor::goToConflict(qsizetype conflict)
{
    goTo(m_conflictLines.value(conflict).first + 1, 1);
}

int ResultEditor::lineOfBlock(const QTextBlock &block) const
{
    return softBreaks().lineOf(block);
}

qsizetype ResultEditor::conflictAtCursor() const
{
    const int line = lineOfBlock(textCursor().block());
    const auto found = std::ranges::upper_bound(m_conflictLines, line, {}, &LineRange::end);
    return found != m_conflictLines.end() && found->first <= line ? found - m_conflictLines.begin() : -1;
}

void ResultEditor::paintEvent(QPaintEvent *event)
{
    CodeEditor::paintEvent(event);
    if (m_isBinary)
        return;
    QPainter painter(viewport());
    QColor tint = toneText(palette(), Tone::Warning);
    painter.setPen(tint);
    tint.setAlpha(32);
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        if (!block.isVisible())
            continue;
        const QRectF place = linesRect(block);
        const int line = lineOfBlock(block);
        const auto lines = std::ranges::upper_bound(m_conflictLines, line, {}, &LineRange::end);
        if (place.top() > viewport()->height() || lines == m_conflictLines.end())
            break;
        const Resolution::Conflict &conflict = m_current.conflicts()[lines - m_conflictLines.begin()];
        if (line < lines->first || !conflict.isOpen)
            continue;
        QRectF row(0, place.top(), viewport()->width(), place.height());
        const bool isEmpty = conflict.from == conflict.to;
        isEmpty ? painter.drawLine(row.topLeft(), row.topRight()) : painter.fillRect(row, tint);
        if (line != lines->first || block.layout()->lineCount() != 1)
            continue;
        row.setLeft(place.left() + block.layout()->lineAt(0).naturalTextWidth() +
                    6 * fontMetrics().averageCharWidth());
        painter.drawText(row, Qt::AlignVCenter,
                         isEmpty ? tr("↑ unresolved (added lines)") : tr("← unresolved (base value)"));
    }
}

} // namespace etcdscope
