// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/hex/hexview.h"

#include "core/base/utf8.h"
#include "core/values/content/viewers/hexdump.h"
#include "ui/widgets/accessibility/altgr.h"
#include "ui/widgets/editor/editoroptions.h"
#include "ui/widgets/editor/gutter.h"
#include "ui/widgets/editor/valueclipboard.h"
#include "ui/widgets/hex/hexaccessible.h"
#include "ui/widgets/style/palette.h"

#include <QAccessible>
#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QPaintEvent>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>

namespace etcdscope {

HexView::HexView(QWidget *parent)
    : QAbstractScrollArea(parent)
{
    installHexAccessibility();
    setObjectName(QStringLiteral("hexView"));
    setAccessibleName(tr("Value as hex"));
    setAccessibleDescription(tr("Ctrl+Left and Ctrl+Right switch between hex and text. Insert turns insert "
                                "mode on and off."));
    setFont(EditorOptions::shared().font());
    connect(&EditorOptions::shared(), &EditorOptions::changed, this,
            [this] { setFont(EditorOptions::shared().font()); });
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setCursor(Qt::IBeamCursor);
    viewport()->setBackgroundRole(QPalette::Base);
    setAttribute(Qt::WA_InputMethodEnabled, false);
    relayout();
}

void HexView::setData(const QByteArray &data)
{
    m_edits.reset(data);
    m_cursor = 0;
    m_anchor = 0;
    m_secondDigit = false;
    relayout();
    verticalScrollBar()->setValue(0);
    announceCursor();
}

void HexView::setReadOnly(bool readOnly)
{
    m_readOnly = readOnly;
    viewport()->update();
}

void HexView::setInserting(bool inserting)
{
    if (m_inserting == inserting)
        return;
    m_inserting = inserting;
    m_secondDigit = false;
    viewport()->update();
}

void HexView::select(qsizetype anchor, qsizetype cursor)
{
    m_anchor = std::clamp<qsizetype>(anchor, 0, data().size());
    moveTo(cursor, true);
}

QSize HexView::sizeHint() const
{
    const HexLayout widest(fontMetrics(), QWIDGETSIZE_MAX, data().size());
    return {widest.width() + verticalScrollBar()->sizeHint().width() + 2 * frameWidth(),
            16 * widest.rowHeight()};
}

void HexView::moveTo(qsizetype offset, bool select)
{
    m_cursor = std::clamp<qsizetype>(offset, 0, data().size());
    if (!select)
        m_anchor = m_cursor;
    m_secondDigit = false;
    showCursor();
    announceCursor();
}

void HexView::announceCursor()
{
    viewport()->update();
    const auto index = int(m_cursor % m_layout.bytesPerRow());
    QAccessibleTextCursorEvent moved(this, m_layout.offsetDigits() + 2 + index * 3 + index / 8);
    QAccessible::updateAccessibility(&moved);
    emit cursorMoved(m_cursor, selectionLength());
}

void HexView::edited(qsizetype cursor)
{
    relayout();
    moveTo(cursor, false);
    emit dataEdited();
}

void HexView::undo()
{
    if (m_readOnly)
        return;
    if (const auto cursor = m_edits.undo())
        edited(*cursor);
    else
        emit undoExhausted();
}

void HexView::redo()
{
    if (m_readOnly)
        return;
    if (const auto cursor = m_edits.redo())
        edited(*cursor);
    else
        emit redoExhausted();
}

void HexView::cut()
{
    if (m_readOnly || selectionLength() == 0)
        return;
    if (m_pane == HexPane::Hex)
        copyHex();
    else
        copyText();
    replaceSelection({});
}

QByteArray HexView::selectedBytes() const
{
    return data().sliced(selectionStart(), selectionLength());
}

void HexView::copyHex()
{
    if (selectionLength() > 0)
        copyShownText(hexText(selectedBytes()));
}

void HexView::copyText()
{
    if (selectionLength() > 0)
        copyShownText(wholeText(selectedBytes()));
}

void HexView::paste()
{
    if (m_readOnly)
        return;
    const QString text = QApplication::clipboard()->text();
    if (text.isEmpty())
        return;
    const auto hex = m_pane == HexPane::Hex ? fromHexText(text) : std::nullopt;
    replaceSelection(hex ? *hex : text.toUtf8());
}

void HexView::selectAll()
{
    select(0, data().size());
}

/// Without a selection: in the place of as many bytes as there are when overwriting, before the cursor when
/// inserting.
void HexView::replaceSelection(QByteArrayView bytes)
{
    const qsizetype at = selectionStart();
    qsizetype count = selectionLength();
    if (count == 0 && !m_inserting)
        count = std::min(bytes.size(), data().size() - at);
    if (count == 0 && bytes.isEmpty())
        return;
    m_edits.replace(at, count, bytes);
    edited(at + bytes.size());
}

void HexView::removeAt(qsizetype offset, qsizetype count)
{
    if (offset < 0 || count <= 0 || offset + count > data().size())
        return;
    m_edits.replace(offset, count, {});
    edited(offset);
}

void HexView::typeDigit(int digit)
{
    if (m_secondDigit) {
        const char byte = char((uchar(data()[m_cursor]) & 0xf0) | digit);
        m_edits.replace(m_cursor, 1, QByteArrayView(&byte, 1), true);
        edited(m_cursor + 1);
        return;
    }
    const qsizetype at = selectionStart();
    qsizetype count = selectionLength();
    const bool overwrite = count == 0 && !m_inserting && at < data().size();
    const char byte = char(digit << 4 | (overwrite ? uchar(data()[at]) & 0xf : 0));
    if (overwrite)
        count = 1;
    m_edits.replace(at, count, QByteArrayView(&byte, 1));
    edited(at);
    m_secondDigit = true;
    viewport()->update();
}

void HexView::type(const QString &text)
{
    if (m_pane == HexPane::Text) {
        replaceSelection(text.toUtf8());
        return;
    }
    bool isDigit = false;
    const int digit = text.toInt(&isDigit, 16);
    if (isDigit && text.size() == 1)
        typeDigit(digit);
}

bool HexView::event(QEvent *event)
{
    // Typing belongs here, not to a shortcut of the window.
    if (event->type() == QEvent::ShortcutOverride) {
        const auto *const key = static_cast<QKeyEvent *>(event);
        const bool plain = (key->modifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier)) == Qt::NoModifier;
        const bool writes = !key->text().isEmpty() && key->text().at(0).isPrint();
        const bool removes = key->key() == Qt::Key_Delete || key->key() == Qt::Key_Backspace;
        if ((plain && !m_readOnly && (writes || removes)) || key->matches(QKeySequence::Copy) ||
            key->matches(QKeySequence::Cut) || key->matches(QKeySequence::Paste) ||
            key->matches(QKeySequence::Undo) || key->matches(QKeySequence::Redo) ||
            key->matches(QKeySequence::SelectAll)) {
            event->accept();
            return true;
        }
    }
    return QAbstractScrollArea::event(event);
}

void HexView::keyPressEvent(QKeyEvent *event)
{
    if (!handleStandardKey(*event) && !handleMove(*event) && (m_readOnly || !handleEditKey(*event)))
        event->ignore(); // not the base class: it would scroll away from the cursor
}

bool HexView::handleStandardKey(const QKeyEvent &event)
{
    if (event.matches(QKeySequence::Copy)) {
        if (m_pane == HexPane::Hex)
            copyHex();
        else
            copyText();
    } else if (event.matches(QKeySequence::Cut) && !m_readOnly) {
        cut();
    } else if (event.matches(QKeySequence::Paste) && !m_readOnly) {
        paste();
    } else if (event.matches(QKeySequence::Undo)) {
        undo();
    } else if (event.matches(QKeySequence::Redo)) {
        redo();
    } else if (event.matches(QKeySequence::SelectAll)) {
        selectAll();
    } else {
        return false;
    }
    return true;
}

bool HexView::handleMove(const QKeyEvent &event)
{
    const bool select = event.modifiers().testFlag(Qt::ShiftModifier);
    const bool control = event.modifiers().testFlag(Qt::ControlModifier);
    if (event.modifiers().testFlag(Qt::AltModifier))
        return false;
    const qsizetype row = m_layout.bytesPerRow();
    const qsizetype page = std::max(1, viewport()->height() / m_layout.rowHeight() - 1) * row;
    switch (event.key()) {
    case Qt::Key_Left:
    case Qt::Key_Right:
        if (control) {
            m_pane = event.key() == Qt::Key_Left ? HexPane::Hex : HexPane::Text;
            moveTo(m_cursor, true);
        } else {
            moveTo(m_cursor + (event.key() == Qt::Key_Left ? -1 : 1), select);
        }
        return true;
    case Qt::Key_Up:
        moveTo(m_cursor >= row ? m_cursor - row : m_cursor, select);
        return true;
    case Qt::Key_Down:
        moveTo(m_cursor + row <= data().size() ? m_cursor + row : m_cursor, select);
        return true;
    case Qt::Key_PageUp:
        moveTo(m_cursor >= page ? m_cursor - page : m_cursor % row, select);
        return true;
    case Qt::Key_PageDown:
        moveTo(m_cursor + page, select);
        return true;
    case Qt::Key_Home:
        moveTo(control ? 0 : m_cursor - m_cursor % row, select);
        return true;
    case Qt::Key_End:
        moveTo(control ? data().size() : m_cursor - m_cursor % row + row - 1, select);
        return true;
    default:
        return false;
    }
}

bool HexView::handleEditKey(const QKeyEvent &event)
{
    switch (event.key()) {
    case Qt::Key_Insert:
        setInserting(!m_inserting);
        return true;
    case Qt::Key_Delete:
    case Qt::Key_Backspace:
        if (selectionLength() > 0)
            removeAt(selectionStart(), selectionLength());
        else
            removeAt(event.key() == Qt::Key_Delete ? m_cursor : m_cursor - 1, 1);
        return true;
    default:
        break;
    }
    const bool command = event.modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier);
    if ((command && !typesWithAltGr(event)) || event.text().isEmpty() || !event.text().at(0).isPrint())
        return false;
    type(event.text());
    return true;
}

HexLayout::Hit HexView::hitAt(const QPoint &point) const
{
    const int y = std::max(0, point.y());
    return m_layout.hit(point.x() + horizontalScrollBar()->value(),
                        verticalScrollBar()->value() + y / m_layout.rowHeight() - (point.y() < 0 ? 1 : 0));
}

void HexView::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return;
    const HexLayout::Hit hit = hitAt(event->pos());
    m_pane = hit.pane;
    moveTo(hit.offset, event->modifiers().testFlag(Qt::ShiftModifier));
    m_pressed = m_anchor;
    m_pressedAt = event->pos();
}

void HexView::mouseMoveEvent(QMouseEvent *event)
{
    if (!event->buttons().testFlag(Qt::LeftButton))
        return;
    const qsizetype offset = hitAt(event->pos()).offset;
    const bool moved = (event->pos() - m_pressedAt).manhattanLength() >= QApplication::startDragDistance();
    if (!moved && offset == m_pressed)
        return;
    // The byte under the press is part of the selection in either direction.
    if (offset >= m_pressed)
        select(m_pressed, offset + 1);
    else
        select(m_pressed + 1, offset);
}

void HexView::mouseDoubleClickEvent(QMouseEvent *event)
{
    const qsizetype offset = hitAt(event->pos()).offset;
    select(offset, offset + 1);
}

void HexView::contextMenuEvent(QContextMenuEvent *event)
{
    auto *const menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("hexMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const auto add = [&](const QString &text, const QKeySequence &keys, void (HexView::*slot)(),
                         bool enabled) {
        QAction *const action = menu->addAction(text, this, slot);
        action->setShortcut(keys);
        action->setEnabled(enabled);
    };
    const bool selected = selectionLength() > 0;
    add(tr("&Undo"), QKeySequence::Undo, &HexView::undo, canUndo());
    add(tr("&Redo"), QKeySequence::Redo, &HexView::redo, canRedo());
    menu->addSeparator();
    add(tr("Cu&t"), QKeySequence::Cut, &HexView::cut, !m_readOnly && selected);
    add(tr("&Copy as Hex"), m_pane == HexPane::Hex ? QKeySequence::Copy : QKeySequence(), &HexView::copyHex,
        selected);
    add(tr("Copy as Te&xt"), m_pane == HexPane::Text ? QKeySequence::Copy : QKeySequence(),
        &HexView::copyText, selected);
    add(tr("&Paste"), QKeySequence::Paste, &HexView::paste, !m_readOnly);
    menu->addSeparator();
    add(tr("Select &All"), QKeySequence::SelectAll, &HexView::selectAll, !data().isEmpty());
    QAction *const inserting = menu->addAction(tr("&Insert Mode"));
    inserting->setCheckable(true);
    inserting->setChecked(m_inserting);
    inserting->setEnabled(!m_readOnly);
    connect(inserting, &QAction::toggled, this, &HexView::setInserting);
    const bool byKeyboard = event->reason() == QContextMenuEvent::Keyboard;
    menu->popup(byKeyboard ? viewport()->mapToGlobal(cursorRect().bottomLeft()) : event->globalPos());
}

void HexView::relayout()
{
    m_layout = HexLayout(fontMetrics(), viewport()->width(), data().size());
    const int visibleRows = std::max(1, viewport()->height() / m_layout.rowHeight());
    verticalScrollBar()->setRange(0, int(std::max<qsizetype>(0, m_layout.rows() - visibleRows)));
    verticalScrollBar()->setPageStep(visibleRows);
    horizontalScrollBar()->setRange(0, std::max(0, m_layout.width() - viewport()->width()));
    horizontalScrollBar()->setPageStep(viewport()->width());
    horizontalScrollBar()->setSingleStep(m_layout.character());
    viewport()->update();
}

void HexView::showCursor()
{
    const auto row = int(m_layout.rowOf(m_cursor));
    const int top = verticalScrollBar()->value();
    const int visibleRows = verticalScrollBar()->pageStep();
    if (row < top)
        verticalScrollBar()->setValue(row);
    else if (row >= top + visibleRows)
        verticalScrollBar()->setValue(row - visibleRows + 1);
    const QRect place = cursorRect();
    if (place.left() < 0)
        horizontalScrollBar()->setValue(horizontalScrollBar()->value() + place.left());
    else if (place.right() > viewport()->width())
        horizontalScrollBar()->setValue(horizontalScrollBar()->value() + place.right() - viewport()->width() +
                                        1);
}

QRect HexView::cursorRect() const
{
    const auto index = int(m_cursor % m_layout.bytesPerRow());
    const qsizetype row = m_layout.rowOf(m_cursor) - verticalScrollBar()->value();
    const bool hex = m_pane == HexPane::Hex;
    const int x =
        hex ? m_layout.hexX(index) + (m_secondDigit ? m_layout.character() : 0) : m_layout.textX(index);
    const int width = hex && !m_secondDigit ? 2 * m_layout.character() : m_layout.character();
    const qsizetype y = std::clamp<qsizetype>(row, -1, 100'000) * m_layout.rowHeight();
    return {x - horizontalScrollBar()->value(), int(y), width, m_layout.rowHeight()};
}

void HexView::paintEvent(QPaintEvent *event)
{
    QPainter painter(viewport());
    painter.setFont(font());
    const int rowHeight = m_layout.rowHeight();
    const int first = event->rect().top() / rowHeight;
    const int last = event->rect().bottom() / rowHeight;
    painter.fillRect(QRect(-horizontalScrollBar()->value(), 0, m_layout.hexX(0) - m_layout.character(),
                           viewport()->height()),
                     gutterColour(palette()));
    for (int i = first; i <= last; ++i) {
        const qsizetype row = verticalScrollBar()->value() + i;
        if (row < m_layout.rows())
            paintRow(painter, row, i * rowHeight);
    }
    paintCursor(painter);
}

void HexView::paintRow(QPainter &painter, qsizetype row, int y)
{
    const int dx = -horizontalScrollBar()->value();
    const int height = m_layout.rowHeight();
    const int character = m_layout.character();
    const qsizetype from = row * m_layout.bytesPerRow();
    const auto count = int(std::min<qsizetype>(m_layout.bytesPerRow(), data().size() - from));
    const QColor text = palette().color(QPalette::Text);
    const QColor muted = toneText(palette(), Tone::Muted);
    const QPalette::ColorGroup group = hasFocus() ? QPalette::Active : QPalette::Inactive;

    painter.setPen(m_layout.rowOf(m_cursor) == row ? text : muted);
    const QString offset =
        QStringLiteral("%1").arg(quint64(from), m_layout.offsetDigits(), 16, QLatin1Char('0'));
    painter.drawText(QRect(m_layout.offsetX() + dx, y, m_layout.offsetDigits() * character, height),
                     Qt::AlignVCenter, offset);
    for (int i = 0; i < count; ++i) {
        const auto byte = uchar(data()[from + i]);
        const bool selected = from + i >= selectionStart() && from + i < selectionStart() + selectionLength();
        const int hexX = m_layout.hexX(i) + dx;
        const int textX = m_layout.textX(i) + dx;
        const bool printable = byte >= 0x20 && byte < 0x7f;
        QColor hexColour = byte == 0 ? muted : text;
        QColor textColour = printable ? text : muted;
        if (selected) {
            // A selection reads as one band: the gap to the next selected byte belongs to it.
            const bool joins = i + 1 < count && from + i + 1 < selectionStart() + selectionLength();
            const int band = joins ? m_layout.hexX(i + 1) - m_layout.hexX(i) : 2 * character;
            painter.fillRect(hexX, y, band, height, palette().color(group, QPalette::Highlight));
            painter.fillRect(textX, y, character, height, palette().color(group, QPalette::Highlight));
            hexColour = textColour = palette().color(group, QPalette::HighlightedText);
        }
        painter.setPen(hexColour);
        const char16_t digits[] = {u"0123456789abcdef"[byte >> 4], u"0123456789abcdef"[byte & 0xf]};
        painter.drawText(QRect(hexX, y, 2 * character, height), Qt::AlignVCenter,
                         QString(reinterpret_cast<const QChar *>(digits), 2));
        painter.setPen(textColour);
        painter.drawText(QRect(textX, y, character, height), Qt::AlignVCenter,
                         QString(QChar(hexCharacter(byte))));
    }
}

/// The cursor is a frame, in the other column a thin line below: neither hides what it marks.
void HexView::paintCursor(QPainter &painter)
{
    const QRect place = cursorRect();
    const QColor colour = palette().color(hasFocus() ? QPalette::Text : QPalette::Mid);
    const auto index = int(m_cursor % m_layout.bytesPerRow());
    const bool hex = m_pane == HexPane::Hex;
    const int otherX = (hex ? m_layout.textX(index) : m_layout.hexX(index)) - horizontalScrollBar()->value();
    const int otherWidth = (hex ? 1 : 2) * m_layout.character();
    painter.fillRect(otherX, place.bottom() - 1, otherWidth, 2,
                     blended(palette().color(QPalette::Base), colour, 0.5));
    if (m_inserting && !m_secondDigit && !m_readOnly) {
        painter.fillRect(place.left() - 1, place.top(), 2, place.height(), colour);
        return;
    }
    painter.setPen(colour);
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(place.adjusted(-1, 0, 0, -1));
}

void HexView::resizeEvent(QResizeEvent *event)
{
    const qsizetype top = qsizetype(verticalScrollBar()->value()) * m_layout.bytesPerRow();
    relayout();
    verticalScrollBar()->setValue(int(m_layout.rowOf(top))); // the same bytes stay on top
    QAbstractScrollArea::resizeEvent(event);
}

void HexView::changeEvent(QEvent *event)
{
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        relayout();
}

void HexView::focusInEvent(QFocusEvent *event)
{
    QAbstractScrollArea::focusInEvent(event);
    viewport()->update();
}

void HexView::focusOutEvent(QFocusEvent *event)
{
    QAbstractScrollArea::focusOutEvent(event);
    viewport()->update();
}

} // namespace etcdscope
