// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/maskview.h"

#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/maskframe.h"
#include "ui/widgets/lists/viewhint.h"
#include "ui/widgets/style/glyphs.h"

#include <QContextMenuEvent>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QTextBlock>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int maskColumns = 11;               // the dots of secretMask, and the eye
constexpr qreal eyeShare = 3.0 / maskColumns; // the eye icon's share of a mask's width

/// The rectangle of the mask at this document position, relative to its block.
QRectF rectOfMask(const QTextBlock &block, int position)
{
    const int at = position - block.position();
    const QTextLine line = block.layout()->lineForTextPosition(at);
    if (!line.isValid())
        return {};
    return QRectF(QPointF(line.cursorToX(at), line.y()),
                  QPointF(line.cursorToX(at + TextMasks::maskLength), line.y() + line.height()))
        .normalized();
}

QRectF eyeOfMask(const QRectF &mask)
{
    return mask.adjusted((1 - eyeShare) * mask.width(), 0, 0, 0);
}

bool hasFields(const CodeEditor &editor)
{
    return editor.syntax() != TextSyntax::Plain && editor.syntax() != TextSyntax::Facts &&
           !editor.masks().table().isWholeTextMasked();
}

} // namespace

MaskView::MaskView(CodeEditor &editor)
    : QObject(&editor)
    , m_editor(editor)
{
    editor.installEventFilter(this);
    editor.viewport()->installEventFilter(this);
    editor.viewport()->setMouseTracking(true);
    // Announce masks, because a screen reader cannot speak their private-use characters.
    connect(&editor, &QPlainTextEdit::cursorPositionChanged, this, [this] {
        if (m_editor.masks().table().isEmpty() || !m_editor.hasFocus())
            return;
        announce(m_editor, maskAtCursor() < 0
                               ? QString()
                               : tr("This line has a masked secret. %1 shows it.")
                                     .arg(revealSecretShortcut().toString(QKeySequence::NativeText)));
    });
}

QList<int> MaskView::masksIn(const QTextBlock &block) const
{
    const TextMasks &table = m_editor.masks().table();
    const QString text = table.isEmpty() ? QString() : block.text();
    QList<int> positions;
    for (qsizetype at = table.indexOfMask(text); at >= 0; at = table.indexOfMask(text, at + 1))
        positions += block.position() + int(at);
    return positions;
}

QList<QTextLayout::FormatRange> MaskView::formatsOf(const QTextBlock &block) const
{
    QList<QTextLayout::FormatRange> ranges;
    for (const int position : masksIn(block)) {
        QTextCharFormat format;
        format.setForeground(Qt::transparent);
        format.setUnderlineStyle(QTextCharFormat::NoUnderline);
        format.setFontStyleStrategy(QFont::NoFontMerging); // keep icon fonts from drawing the character
        format.setFontLetterSpacingType(QFont::AbsoluteSpacing);
        format.setFontLetterSpacing((maskColumns - 1) * m_editor.fontMetrics().horizontalAdvance(u' '));
        ranges.append({position - block.position(), TextMasks::maskLength, format});
    }
    return ranges;
}

void MaskView::paint(QPainter &painter, const QTextBlock &block, const QPointF &origin) const
{
    if (m_editor.masks().table().isEmpty())
        return;
    QPalette palette = m_editor.palette();
    palette.setCurrentColorGroup(m_editor.hasFocus() ? QPalette::Active : QPalette::Inactive);
    const QTextCursor cursor = m_editor.textCursor();
    for (const int position : masksIn(block)) {
        const bool isSelected = cursor.selectionStart() <= position && position < cursor.selectionEnd();
        const QColor text = palette.color(isSelected ? QPalette::HighlightedText : QPalette::Text);
        const QRectF mask = rectOfMask(block, position).translated(origin);
        const QRectF eye = eyeOfMask(mask);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(text);
        paintMaskFrame(painter, mask.adjusted(1, 0, -1, 0), text); // the first pixel is for the text cursor
        painter.drawText(mask.adjusted(2, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, maskDots.toString());
        paintGlyph(painter, eye.adjusted(0, 1, 0, -1), Glyph::Watch, text);
    }
}

/// The document position of the mask at `point` in the viewport, or -1.
int MaskView::maskUnder(const QPoint &point, bool onlyEye) const
{
    const QTextBlock block = m_editor.cursorForPosition(point).block();
    for (const int position : masksIn(block)) {
        const QRectF mask = rectOfMask(block, position).translated(m_editor.linesRect(block).topLeft());
        if (m_editor.withLineSpace(onlyEye ? eyeOfMask(mask) : mask).contains(point))
            return position;
    }
    return -1;
}

/// The position of the mask nearest to the cursor in its line, or -1.
int MaskView::maskAtCursor() const
{
    const QTextCursor cursor = m_editor.textCursor();
    const QList<int> masks = masksIn(cursor.block());
    const auto distance = [&cursor](int position) { return qAbs(position + 1 - cursor.position()); };
    return masks.isEmpty() ? -1 : std::ranges::min(masks, {}, distance);
}

bool MaskView::handleMouse(const QMouseEvent &event)
{
    const int mask = maskUnder(event.pos(), true);
    const bool shows =
        mask >= 0 && event.type() == QEvent::MouseButtonPress && event.button() == Qt::LeftButton;
    m_editor.viewport()->setCursor(mask >= 0 && !shows ? Qt::PointingHandCursor : Qt::IBeamCursor);
    if (shows)
        m_editor.masks().showSecretAt(mask);
    return shows;
}

void MaskView::toggleAtCursor()
{
    EditorMasks &masks = m_editor.masks();
    if (const int mask = maskAtCursor(); mask >= 0)
        masks.showSecretAt(mask);
    else if (masks.showsSecrets())
        emit masks.showAllRequested(false);
    else
        showHint(m_editor, tr("This line has no masked secret."));
}

void MaskView::showMenu(const QContextMenuEvent &event)
{
    EditorMasks &masks = m_editor.masks();
    const int mask = event.reason() == QContextMenuEvent::Mouse
                         ? maskUnder(m_editor.viewport()->mapFromGlobal(event.globalPos()), false)
                         : maskAtCursor();
    QMenu *const menu = m_editor.createStandardContextMenu();
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addSeparator();
    if (hasFields(m_editor)) {
        const QTextCursor cursor =
            event.reason() == QContextMenuEvent::Mouse
                ? m_editor.cursorForPosition(m_editor.viewport()->mapFromGlobal(event.globalPos()))
                : m_editor.textCursor();
        menu->addAction(tr("Copy Field Value"), this,
                        [&masks, at = cursor.position()] { masks.copyValueAt(at, false); });
    }
    if (mask >= 0) {
        menu->addAction(tr("Show Secret"), revealSecretShortcut(), this,
                        [&masks, mask] { masks.showSecretAt(mask); });
        menu->addAction(tr("Copy Secret"), this, [this, mask] {
            if (m_editor.masks().maskAt(mask)) // else the value has changed since the menu opened
                m_editor.masks().copyValueAt(mask, true);
        });
    }
    if (masks.table().isWholeTextMasked() &&
        m_editor.isEditable()) { // Qt offers no Paste in a read-only text
        menu->addAction(tr("Paste"), QKeySequence(QKeySequence::Paste), this, [this] {
            QKeyEvent paste(QEvent::KeyPress, Qt::Key_V, Qt::ControlModifier);
            QCoreApplication::sendEvent(&m_editor, &paste);
        });
    }
    if (masks.hasMasks() && !masks.table().isWholeTextMasked())
        menu->addAction(tr("Show All Secrets"), this, [&masks] { emit masks.showAllRequested(true); });
    if (masks.showsSecrets())
        menu->addAction(tr("Hide Secrets"), this, [&masks] { emit masks.showAllRequested(false); });
    menu->popup(event.globalPos());
}

bool MaskView::eventFilter(QObject *watched, QEvent *event)
{
    const auto isInUse = [this] {
        return !m_editor.masks().table().isEmpty() || m_editor.masks().showsSecrets();
    };
    switch (event->type()) {
    case QEvent::MouseMove:
    case QEvent::MouseButtonPress:
        return watched != &m_editor && isInUse() && handleMouse(*static_cast<QMouseEvent *>(event));
    case QEvent::ShortcutOverride:
    case QEvent::KeyPress:
        if (static_cast<QKeyEvent *>(event)->keyCombination() != revealSecretShortcut()[0])
            return false;
        event->accept();
        if (event->type() == QEvent::KeyPress)
            toggleAtCursor();
        return true;
    case QEvent::ContextMenu:
        if (!isInUse() && !hasFields(m_editor))
            return false;
        showMenu(*static_cast<QContextMenuEvent *>(event));
        return true;
    default:
        return false;
    }
}

} // namespace etcdscope
