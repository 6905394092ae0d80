// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/codeeditor.h"

#include "core/values/charsetedit.h"
#include "ui/widgets/altgr.h"
#include "ui/widgets/folding.h"
#include "ui/widgets/softbreaks.h"
#include "ui/widgets/valueclipboard.h"

#include <QInputMethodEvent>
#include <QKeyEvent>
#include <QMimeData>
#include <QMouseEvent>
#include <QTextBlock>
#include <QWheelEvent>

namespace etcdscope {

namespace {

/// Whether the key would change a text that can be edited.
bool wouldEdit(const QKeyEvent &event)
{
    switch (event.key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Backspace:
    case Qt::Key_Delete:
        return true;
    default:
        break;
    }
    const bool isCommand = event.modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier);
    const bool types = !isCommand && !event.text().isEmpty() && event.text().at(0).isPrint();
    return types || typesWithAltGr(event) || event.matches(QKeySequence::Cut) ||
           event.matches(QKeySequence::Paste);
}
} // namespace

bool CodeEditor::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride) {
        const auto command = editorCommandFor(*static_cast<QKeyEvent *>(event));
        if (command && !needsValueEditor(*command)) {
            event->accept();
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
    if (!isReadOnly() && (!admits(event->text()) || typeClosingBracket(event->text())))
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
    QPlainTextEdit::inputMethodEvent(isReadOnly() || admits(event->commitString()) ? event : &nothing);
}

/// Whether the character set has all of a text that is about to replace the selection. Says so if not.
bool CodeEditor::admits(const QString &text)
{
    std::optional<DecodingError> error =
        m_charset == Charset::Utf8 ? std::nullopt : firstUnstorable(text.toUtf8(), m_charset);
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

void CodeEditor::insertFromMimeData(const QMimeData *source)
{
    QString text = source->text();
    if (text.size() > largestPaste) {
        emit pasteRefused(text.toUtf8().size(), largestPaste);
        return;
    }
    if (document()->characterCount() + text.size() > largestValue) {
        emit pasteRefused(document()->characterCount() + text.toUtf8().size(), largestValue);
        return;
    }
    const TextForm form = toTextForm(text.replace(QChar(QChar::ParagraphSeparator), u'\n').toUtf8());
    if (!admits(form.text))
        return;
    QTextCursor cursor = textCursor();
    const bool hasLines = form.text.contains(u'\n');
    const bool replacesAll = hasLines && !hasLineEndingOutside(cursor);
    const bool isLevelled =
        hasLines && !replacesAll && !mixesLineEndings() && (form.isMixed || form.ending != lineEnding());
    cursor.beginEditBlock();
    cursor.removeSelectedText();
    if (replacesAll) {
        adoptLineEndings(form);
        m_indentation = detectIndentation(form.text.toUtf8());
    }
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
    return newValueMimeData(
        withLineEnding(text, lineEnding(), endingsBetween(cursor.selectionStart(), cursor.selectionEnd())));
}

} // namespace etcdscope
