// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/rowtextview.h"

#include "core/values/content/textconversion.h"
#include "ui/widgets/editor/gutter.h"
#include "ui/widgets/editor/maskcopier.h"
#include "ui/widgets/editor/maskframe.h"
#include "ui/widgets/editor/valueclipboard.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QGuiApplication>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextLayout>

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

constexpr int noteGap = 8;

QFont noteFont()
{
    QFont font = QGuiApplication::font();
    font.setItalic(true);
    return font;
}

std::optional<Tone> toneOf(RowKind kind)
{
    switch (kind) {
    case RowKind::Added:
        return Tone::Added;
    case RowKind::Removed:
        return Tone::Removed;
    case RowKind::Conflict:
        return Tone::Warning;
    default:
        return std::nullopt;
    }
}

void paintBackground(QPainter &painter, const QPalette &palette, RowKind kind, const QRectF &area)
{
    const QColor base = palette.color(QPalette::Base);
    const QColor text = palette.color(QPalette::Text);
    if (const auto tone = toneOf(kind))
        painter.fillRect(area, toneBackground(palette, *tone));
    else if (kind == RowKind::Heading)
        painter.fillRect(area, blended(base, text, 0.07));
    else if (kind == RowKind::Filler)
        painter.fillRect(area, QBrush(blended(base, text, 0.18), Qt::BDiagPattern));
}

void paintMaskFrames(QPainter &painter, const QTextBlock &block, const QPointF &origin, const QColor &colour)
{
    const QString text = block.text();
    for (int at = int(text.indexOf(maskDots)); at >= 0;
         at = int(text.indexOf(maskDots, at + maskDots.size()))) {
        const QTextLine line = block.layout()->lineForTextPosition(at);
        if (!line.isValid())
            return;
        const QRectF mask(QPointF(line.cursorToX(at), line.y()),
                          QPointF(line.cursorToX(at + int(maskDots.size())), line.y() + line.height()));
        paintMaskFrame(painter, mask.translated(origin), colour);
    }
}

} // namespace

RowTextView::RowTextView(QWidget *parent)
    : SpacedTextEdit(parent)
    , m_gutter(new Gutter(this, [this](QPainter &painter, const QRect &area) { paintGutter(painter, area); }))
    , m_notes(new Gutter(this, [this](QPainter &painter, const QRect &area) { paintNotes(painter, area); }))
{
    m_notes->resize(0, 0);
    setFrameShape(QFrame::NoFrame);
    setReadOnly(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setTabChangesFocus(true);
    setUndoRedoEnabled(false);
    setLineWrapMode(QPlainTextEdit::NoWrap);
    setFont(monospaceFont());
    new MaskCopier(*this, [this] {
        QByteArrayList hidden;
        for (const TextRow &row : std::as_const(m_rows))
            hidden += row.hidden;
        return hidden;
    });
    connect(m_gutter, &Gutter::clicked, this, &RowTextView::unfoldAt);
    setTabStopDistance(4 * fontMetrics().horizontalAdvance(u' '));
}

void RowTextView::setRows(QList<TextRow> rows)
{
    m_rows = std::move(rows);
    QString text;
    for (const TextRow &row : std::as_const(m_rows)) {
        if (&row != &m_rows.constFirst())
            text += u'\n';
        text += row.text;
    }
    setPlainText(text);
    updateGutter();
}

void RowTextView::setMarkedRows(int first, int end)
{
    m_markFirst = first;
    m_markEnd = end;
    viewport()->update();
}

void RowTextView::goToRow(int row)
{
    const QTextBlock block = document()->findBlockByNumber(row);
    if (!block.isValid())
        return;
    setTextCursor(QTextCursor(block));
    centerCursor();
}

void RowTextView::showEmphasis()
{
    const TextRow row = m_rows.value(currentRow());
    if (row.emphasisLength == 0)
        return;
    QTextCursor start(textCursor().block());
    start.setPosition(start.position() + row.emphasisStart);
    const int x = cursorRect(start).x();
    if (x < 0 || x > viewport()->width() * 3 / 4)
        horizontalScrollBar()->setValue(horizontalScrollBar()->value() + x - viewport()->width() / 2);
}

bool RowTextView::isChange(int row) const
{
    return m_rows[row].kind != RowKind::Plain && m_rows[row].kind != RowKind::Heading;
}

int RowTextView::nextChange(bool forward) const
{
    const int step = forward ? 1 : -1;
    const auto count = int(m_rows.size());
    int row = currentRow();
    while (row >= 0 && row < count && isChange(row)) // out of the stretch we are in
        row += step;
    while (row >= 0 && row < count && !isChange(row))
        row += step;
    if (row < 0 || row >= count)
        return -1;
    while (row > 0 && isChange(row - 1)) // to its first row
        --row;
    return row;
}

bool RowTextView::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride) {
        const auto *const key = static_cast<QKeyEvent *>(event);
        if (key->modifiers() == Qt::AltModifier && (key->key() == Qt::Key_Down || key->key() == Qt::Key_Up))
            event->accept();
    }
    return QPlainTextEdit::event(event);
}

void RowTextView::keyPressEvent(QKeyEvent *event)
{
    const bool vertical = event->key() == Qt::Key_Down || event->key() == Qt::Key_Up;
    if (vertical && event->modifiers() == Qt::AltModifier)
        emit changeRequested(event->key() == Qt::Key_Down);
    else if (event->key() == Qt::Key_Space && m_rows.value(currentRow()).foldedLine >= 0)
        emit unfoldRequested(m_rows.at(currentRow()).foldedLine);
    else
        QPlainTextEdit::keyPressEvent(event);
}

void RowTextView::mouseReleaseEvent(QMouseEvent *event)
{
    SpacedTextEdit::mouseReleaseEvent(event);
    if (event->button() == Qt::LeftButton && !textCursor().hasSelection())
        unfoldAt(event->pos().y());
}

void RowTextView::unfoldAt(int y)
{
    const QTextBlock block = cursorForPosition({0, y}).block();
    const qsizetype line = m_rows.value(block.blockNumber()).foldedLine;
    if (line >= 0 && y <= linesRect(block).bottom())
        emit unfoldRequested(line);
}

QMimeData *RowTextView::createMimeDataFromSelection() const
{
    const QTextCursor cursor = textCursor();
    if (MaskCopier::hasMask(cursor)) // for the primary selection, and for dragging
        return newValueMimeData({});
    const QString shown = cursor.selectedText();
    QString text;
    qsizetype done = 0;
    for (QTextBlock block = document()->findBlock(cursor.selectionStart());
         block.isValid() && block.position() < cursor.selectionEnd(); block = block.next()) {
        const TextRow row = m_rows.value(block.blockNumber());
        for (const int mark : row.marks) {
            const qsizetype at = block.position() + mark - cursor.selectionStart();
            if (at < 0 || at >= shown.size())
                continue;
            text += QStringView(shown).sliced(done, at - done);
            // The mark of an invisible character has its code: ‹a0›.
            const qsizetype length = shown[at] == u'‹' ? row.text.indexOf(u'›', mark) + 1 - mark : 1;
            text += length > 1 ? QChar(row.text.mid(mark + 1, length - 2).toUShort(nullptr, 16))
                               : QChar(shown[at] == u'⇥' ? u'\t' : u' ');
            done = std::min(at + length, shown.size());
        }
    }
    text += QStringView(shown).sliced(done);
    return newValueMimeData(fromDocumentText(text));
}

void RowTextView::paintEvent(QPaintEvent *event)
{
    {
        QPainter painter(viewport());
        QRectF mark;
        QTextBlock block = firstVisibleBlock();
        QRectF place = linesRect(block);
        while (block.isValid() && place.top() <= event->rect().bottom() &&
               block.blockNumber() < m_rows.size()) {
            const TextRow &row = m_rows[block.blockNumber()];
            const QRectF whole(0, place.top(), viewport()->width(), place.height());
            paintBackground(painter, palette(), row.kind, whole);
            if (row.emphasisLength > 0)
                paintEmphasis(painter, row, block, place.topLeft());
            paintMaskFrames(painter, block, place.topLeft(), palette().color(QPalette::Text));
            if (block.blockNumber() >= m_markFirst && block.blockNumber() < m_markEnd)
                mark |= whole;
            block = block.next();
            place = linesRect(block);
        }
        painter.fillRect(QRectF(0, mark.top(), 3, mark.height()), palette().color(QPalette::Link));
    }
    SpacedTextEdit::paintEvent(event);
}

void RowTextView::paintEmphasis(QPainter &painter, const TextRow &row, const QTextBlock &block,
                                const QPointF &at)
{
    const auto tone = toneOf(row.kind);
    const QTextLine line = block.layout()->lineCount() > 0 ? block.layout()->lineAt(0) : QTextLine();
    if (!tone || !line.isValid())
        return;
    const qreal from = line.cursorToX(row.emphasisStart);
    const qreal to = line.cursorToX(row.emphasisStart + row.emphasisLength);
    painter.fillRect(withLineSpace(QRectF(at.x() + from, at.y() + line.y(), to - from, line.height())),
                     toneEmphasis(palette(), *tone));
}

void RowTextView::resizeEvent(QResizeEvent *event)
{
    QPlainTextEdit::resizeEvent(event);
    placeGutter();
    showEmphasis(); // the rows often come before the view has its size
}

void RowTextView::changeEvent(QEvent *event)
{
    QPlainTextEdit::changeEvent(event);
    if (event->type() == QEvent::FontChange) {
        setTabStopDistance(4 * fontMetrics().horizontalAdvance(u' '));
        updateGutter();
    } else if (event->type() == QEvent::PaletteChange) {
        m_gutter->update();
        m_notes->update();
    }
}

void RowTextView::updateGutter()
{
    qsizetype longest = 0;
    m_notesWidth = 0;
    QStringList spoken;
    for (const TextRow &row : std::as_const(m_rows)) {
        longest = std::max(longest, row.gutter.size());
        if (row.note.isEmpty())
            continue;
        m_notesWidth =
            std::max(m_notesWidth, QFontMetrics(noteFont()).horizontalAdvance(row.note) + 3 * noteGap);
        spoken += tr("Line %1: %2").arg(row.gutter, row.note);
    }
    if (!spoken.isEmpty() || m_notes->width() > 0)
        setAccessibleDescription(spoken.join(u'\n'));
    m_hasSigns = longest > 0;
    setViewportMargins(
        m_hasSigns ? int(longest) * fontMetrics().horizontalAdvance(u'0') + 20 + gutterGap : 12, 0, 0, 0);
    placeGutter();
}

void RowTextView::placeGutter()
{
    const QRect inside = contentsRect();
    const int notesWidth = std::min(m_notesWidth, inside.width() / 3);
    if (viewportMargins().right() != notesWidth)
        setViewportMargins(viewportMargins().left(), 0, notesWidth, 0);
    m_notes->setGeometry(viewport()->geometry().right() + 1, inside.top(), notesWidth, viewport()->height());
    m_notes->update();
    m_gutter->setGeometry(inside.left(), inside.top(), viewportMargins().left(), viewport()->height());
    m_gutter->update();
}

void RowTextView::paintGutter(QPainter &painter, const QRect &area)
{
    painter.fillRect(area, palette().color(QPalette::Base));
    if (m_hasSigns)
        painter.fillRect(QRect(0, area.top(), m_gutter->width() - gutterGap, area.height()),
                         gutterColour(palette()));
    painter.setFont(font());
    QTextBlock block = firstVisibleBlock();
    QRectF place = linesRect(block);
    while (block.isValid() && place.top() <= area.bottom() && block.blockNumber() < m_rows.size()) {
        const TextRow &row = m_rows[block.blockNumber()];
        const QRectF line(0, place.top(), m_gutter->width(), place.height());
        paintBackground(painter, palette(), row.kind, line);
        const auto tone = toneOf(row.kind);
        painter.setPen(tone ? palette().color(QPalette::Text) : toneText(palette(), Tone::Muted));
        painter.drawText(line.adjusted(4, 0, -8 - gutterGap, -1), Qt::AlignRight | Qt::AlignVCenter,
                         row.gutter);
        if (row.foldedLine >= 0)
            paintGlyph(painter, line.adjusted(0, 2, 0, -2), Glyph::More, toneText(palette(), Tone::Muted));
        block = block.next();
        place = linesRect(block);
    }
}

void RowTextView::paintNotes(QPainter &painter, const QRect &area)
{
    painter.fillRect(area, palette().color(QPalette::Base));
    painter.setFont(noteFont());
    painter.setPen(toneText(palette(), Tone::Muted));
    for (QTextBlock block = firstVisibleBlock(); block.isValid() && linesRect(block).top() <= area.bottom();
         block = block.next()) {
        const TextRow row = m_rows.value(block.blockNumber());
        const QRectF line(0, linesRect(block).top(), m_notes->width(), linesRect(block).height());
        paintBackground(painter, palette(), row.kind, line);
        painter.drawText(
            line.adjusted(noteGap, 0, 0, 0), Qt::AlignVCenter,
            painter.fontMetrics().elidedText(row.note, Qt::ElideRight, m_notes->width() - noteGap));
    }
}

} // namespace etcdscope
