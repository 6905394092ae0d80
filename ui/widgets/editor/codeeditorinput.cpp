// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/codeeditor.h"

#include "core/base/utf8.h"
#include "core/values/content/charsetedit.h"
#include "core/values/content/secrets/maskedlines.h"
#include "ui/text/timetext.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/folding.h"
#include "ui/widgets/editor/softbreaks.h"
#include "ui/widgets/editor/tabcapture.h"
#include "ui/widgets/lists/viewhint.h"
#include "ui/widgets/plaintext.h"

#include <QHelpEvent>
#include <QInputMethodEvent>
#include <QKeyEvent>
#include <QMimeData>
#include <QMouseEvent>
#include <QTextBlock>
#include <QToolTip>
#include <QWheelEvent>

namespace etcdscope {

bool CodeEditor::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride) {
        const auto &key = *static_cast<QKeyEvent *>(event);
        const auto command = editorCommandFor(key);
        // On a masked value, Delete and Paste must not turn into the commands for keys.
        if ((command && !needsValueEditor(*command)) ||
            (m_masks->table().isWholeTextMasked() && wouldEdit(key))) {
            event->accept();
            return true;
        }
    }
    if (event->type() == QEvent::ToolTip) {
        const QPoint point = static_cast<QHelpEvent *>(event)->globalPos();
        QTextCursor word = cursorForPosition(viewport()->mapFromGlobal(point));
        word.select(QTextCursor::WordUnderCursor);
        if (const QString date = unixTimeText(word.selectedText()); !date.isEmpty()) {
            QToolTip::showText(point, plainToolTip(date), this);
            return true;
        }
    }
    return QPlainTextEdit::event(event);
}

void CodeEditor::keyPressEvent(QKeyEvent *event)
{
    if (const auto command = editorCommandFor(*event); command && !needsValueEditor(*command))
        return run(*command);
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const Qt::KeyboardModifiers modifiers = event->modifiers() & ~Qt::KeypadModifier;
    if (enter && isReadOnly() && Folding::isFolded(textCursor().block())) {
        m_folding->unfold(textCursor().block());
        return;
    }
    // With Shift, Qt would insert U+2028 instead of a line ending.
    if (enter && !isReadOnly() && (modifiers == Qt::NoModifier || modifiers == Qt::ShiftModifier)) {
        breakLine();
        return;
    }
    if (event->matches(QKeySequence::Undo) && isEditable() && !document()->isUndoAvailable()) {
        emit undoExhausted();
        return;
    }
    if (event->matches(QKeySequence::Redo) && isEditable() && !document()->isRedoAvailable()) {
        emit redoExhausted();
        return;
    }
    if (isLoading() && isEditable() && !isTruncated() && wouldEdit(*event)) {
        emit editRefused();
        return;
    }
    // The window answers the other keys, but a captured Enter does not get there.
    const bool endsHere = m_masks->table().isWholeTextMasked() || (enter && capturesTab(*this));
    if (isReadOnly() && endsHere && wouldEdit(*event))
        return answerRefusedEdit(*this);
    if (!isReadOnly() && (!admitsTyped(event->text()) || typeClosingBracket(event->text())))
        return;
    if (!isReadOnly())
        crossSoftBreak(*event);
    QPlainTextEdit::keyPressEvent(event);
    if (isLoading())
        keyPressedWhileLoading(*event);
}

void CodeEditor::mousePressEvent(QMouseEvent *event)
{
    SpacedTextEdit::mousePressEvent(event);
    QTextCursor end = textCursor();
    if (event->button() != Qt::LeftButton || !Folding::isFolded(end.block()))
        return;
    end.movePosition(QTextCursor::EndOfBlock);
    const int beyond = event->pos().x() - cursorRect(end).right();
    if (beyond > fontMetrics().horizontalAdvance(u' ') &&
        beyond < fontMetrics().horizontalAdvance(foldLabel(end.block())))
        m_folding->unfold(end.block());
}

void CodeEditor::wheelEvent(QWheelEvent *event)
{
    if (!event->modifiers().testFlag(Qt::ControlModifier))
        return SpacedTextEdit::wheelEvent(event);
    m_zoomAngle += event->angleDelta().y();
    if (qAbs(m_zoomAngle) < QWheelEvent::DefaultDeltasPerStep)
        return;
    run(m_zoomAngle > 0 ? EditorCommand::ZoomIn : EditorCommand::ZoomOut);
    m_zoomAngle = 0;
}

void CodeEditor::inputMethodEvent(QInputMethodEvent *event)
{
    QInputMethodEvent nothing; // ends the composition
    QPlainTextEdit::inputMethodEvent(isReadOnly() || admitsTyped(event->commitString()) ? event : &nothing);
}

bool CodeEditor::admitsTyped(const QString &text)
{
    if (m_masks->table().indexOfMask(text) >= 0) { // it would turn into a secret
        emit commandRefused(tr("This character cannot be typed beside masks. Paste it instead."));
        return false;
    }
    m_masks->m_table.reserve(text.toUtf8());
    return admits(text);
}

/// Whether the character set has all of a text that is about to replace the selection. Says so if not.
bool CodeEditor::admits(const QString &text)
{
    std::optional<DecodingError> error =
        m_charset == Charset::Utf8 ? std::nullopt
                                   : firstUnstorable(m_masks->table().restore(text.toUtf8()).text, m_charset);
    if (!error)
        return true;
    const TextPosition start = positionAt(textCursor().selectionStart());
    if (error->line == 1)
        error->column += start.column - 1;
    error->line += start.line - 1;
    emit characterRefused(*error);
    return false;
}

/// The end that the cursor has reached is only the end of what is loaded so far.
void CodeEditor::keyPressedWhileLoading(const QKeyEvent &event)
{
    if (event.matches(QKeySequence::MoveToEndOfDocument))
        m_whenLoaded = [this] { moveCursor(QTextCursor::End); };
    else if (event.matches(QKeySequence::SelectEndOfDocument))
        m_whenLoaded = [this] { moveCursor(QTextCursor::End, QTextCursor::KeepAnchor); };
    else if (event.matches(QKeySequence::SelectAll))
        m_whenLoaded = [this] { selectAll(); };
    else if (event.matches(QKeySequence::MoveToStartOfDocument)) // in an empty editor, the cursor stays
        m_whenLoaded = {};
}

/// A soft break is nothing that could be deleted: the key means what is beyond it.
void CodeEditor::crossSoftBreak(const QKeyEvent &event)
{
    QTextCursor cursor = textCursor();
    if (cursor.hasSelection())
        return;
    const bool backwards = event.matches(QKeySequence::Backspace) ||
                           event.matches(QKeySequence::DeleteStartOfWord) ||
                           (event.key() == Qt::Key_Backspace && !(event.modifiers() & ~Qt::ShiftModifier));
    const bool forwards = event.matches(QKeySequence::Delete) ||
                          event.matches(QKeySequence::DeleteEndOfWord) ||
                          event.matches(QKeySequence::DeleteEndOfLine);
    while (backwards && cursor.atBlockStart() && SoftBreaks::isContinuation(cursor.block()))
        cursor.movePosition(QTextCursor::PreviousCharacter);
    while (forwards && cursor.atBlockEnd() && SoftBreaks::isContinuation(cursor.block().next()))
        cursor.movePosition(QTextCursor::NextCharacter);
    if (cursor.position() != textCursor().position())
        setTextCursor(cursor);
}

bool CodeEditor::canInsertFromMimeData(const QMimeData *source) const
{
    return SpacedTextEdit::canInsertFromMimeData(source) || EditorMasks::copiedTextOf(*source);
}

void CodeEditor::insertFromMimeData(const QMimeData *source)
{
    const std::optional<UnmaskedText> copied = EditorMasks::copiedTextOf(*source);
    QString text = copied ? wholeText(copied->text) : source->text();
    if (text.size() > largestPaste) {
        emit pasteRefused(text.toUtf8().size(), largestPaste);
        return;
    }
    if (document()->characterCount() + text.size() > largestValue) {
        emit pasteRefused(document()->characterCount() + text.toUtf8().size(), largestValue);
        return;
    }
    // Diffs and lists show such dots in place of a secret. They must not replace it.
    if (!copied && containsMaskDots(text.toUtf8()) && !containsMaskDots(m_bytes)) {
        emit commandRefused(tr("Nothing was pasted: the text has dots in place of a secret. Copy it from "
                               "the key's editor, or remove the dots first."));
        return;
    }
    const UnmaskedText pasted =
        copied ? *copied : UnmaskedText{text.replace(QChar(QChar::ParagraphSeparator), u'\n').toUtf8()};
    if (m_masks->table().isWholeTextMasked())
        return emit m_masks->replacementPasted(pasted.text);
    const TextForm form = toTextForm(m_masks->hidePasted(pasted));
    if (!admits(form.text))
        return;
    QTextCursor cursor = textCursor();
    const bool hasLines = form.text.contains(u'\n');
    const bool replacesAll = hasLines && !hasLineEndingOutside(cursor);
    // Another line ending would change every line of the value.
    const bool hasOwnEnding = !mixesLineEndings() && (m_bytes.contains('\n') || m_bytes.contains('\r'));
    const bool adoptsEndings = replacesAll && !hasOwnEnding;
    const bool isLevelled =
        hasLines && !adoptsEndings && !mixesLineEndings() && (form.isMixed || form.ending != lineEnding());
    cursor.beginEditBlock();
    cursor.removeSelectedText();
    if (adoptsEndings)
        adoptLineEndings(form);
    if (replacesAll)
        m_indentation = detectIndentation(form.text.toUtf8());
    isLevelled ? m_breaks->insert(cursor, form.text) : insertLines(cursor, form);
    cursor.endEditBlock();
    setTextCursor(cursor);
    ensureCursorVisible();
    if (isLevelled)
        emit pasteLevelled();
}

QMimeData *CodeEditor::createMimeDataFromSelection() const
{
    // Qt's own would turn U+00A0 into a space.
    const QTextCursor cursor = textCursor();
    const QString text =
        SoftBreaks::joined(cursor.selectedText(), m_breaks->starts(), cursor.selectionStart());
    return m_masks->newMimeData(
        withLineEnding(text, lineEnding(), endingsBetween(cursor.selectionStart(), cursor.selectionEnd())));
}

} // namespace etcdscope
