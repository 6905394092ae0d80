// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/codeeditor.h"

#include "ui/widgets/folding.h"
#include "ui/widgets/softbreaks.h"

#include <QKeyEvent>
#include <QMimeData>
#include <QTextBlock>
#include <QTextFrame>

#include <algorithm>

namespace etcdscope {

namespace {
constexpr int pastedEnding = QTextFormat::UserProperty + 2;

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
    return types || event.matches(QKeySequence::Cut) || event.matches(QKeySequence::Paste);
}
} // namespace

bool CodeEditor::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride) {
        const auto *const key = static_cast<QKeyEvent *>(event);
        if (key->key() == Qt::Key_M && key->modifiers() == Qt::ControlModifier)
            event->accept();
    }
    return QPlainTextEdit::event(event);
}

void CodeEditor::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_M && event->modifiers() == Qt::ControlModifier) {
        setTabChangesFocus(!tabChangesFocus());
        return;
    }
    if (const int key = event->key(); event->modifiers() & Qt::ControlModifier &&
                                      !(event->modifiers() & Qt::AltModifier) &&
                                      (key == Qt::Key_BracketLeft || key == Qt::Key_BracketRight)) {
        if (m_syntax != TextSyntax::Plain && !isLoading())
            key == Qt::Key_BracketLeft ? m_folding->foldAround(textCursor().block())
                                       : m_folding->unfold(textCursor().block());
        return;
    }
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const Qt::KeyboardModifiers modifiers = event->modifiers() & ~Qt::KeypadModifier;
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
    if (!isReadOnly())
        crossSoftBreak(*event);
    QPlainTextEdit::keyPressEvent(event);
    if (isLoading())
        keyPressedWhileLoading(*event);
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

void CodeEditor::breakLine()
{
    QTextCursor cursor = textCursor();
    const int start = cursor.selectionStart();
    const QTextBlock block = document()->findBlock(start);
    const QString before =
        SoftBreaks::isContinuation(block) ? QString() : block.text().first(start - block.position());
    const auto indent =
        std::find_if(before.begin(), before.end(), [](QChar c) { return c != u' ' && c != u'\t'; });
    cursor.beginEditBlock();
    cursor.removeSelectedText();
    SoftBreaks::insertLineEnding(cursor);
    cursor.insertText(before.first(indent - before.begin()));
    cursor.endEditBlock();
    setTextCursor(cursor);
    ensureCursorVisible();
}

void CodeEditor::insertFromMimeData(const QMimeData *source)
{
    QString text = source->text();
    if (text.size() > largestPaste || document()->characterCount() + text.size() > largestValue) {
        emit pasteRefused(text.toUtf8().size());
        return;
    }
    QTextCursor cursor = textCursor();
    const TextForm form = toTextForm(text.toUtf8());
    const bool isMixed = form.obstacle == TextObstacle::MixedLineEndings;
    const bool isOther = form.text.contains(u'\n') && form.ending != lineEnding();
    const bool takesEnding = isOther && !isMixed && !hasLineEndingOutside(cursor);
    text = form.text;
    text.replace(QChar(QChar::ParagraphSeparator), u'\n');
    cursor.beginEditBlock();
    cursor.removeSelectedText();
    if (takesEnding)
        setLineEnding(form.ending);
    m_breaks->insert(cursor, text);
    cursor.endEditBlock();
    setTextCursor(cursor);
    ensureCursorVisible();
    if (isMixed || (isOther && !takesEnding))
        emit pasteLevelled();
}

bool CodeEditor::hasLineEndingOutside(const QTextCursor &selection) const
{
    return m_breaks->lineOf(document()->findBlock(selection.selectionStart())) > 0 ||
           m_breaks->lineOf(document()->findBlock(selection.selectionEnd())) < m_breaks->lineCount() - 1;
}

LineEnding CodeEditor::lineEnding() const
{
    const QTextFormat format = document()->rootFrame()->frameFormat();
    return format.hasProperty(pastedEnding) ? LineEnding(format.intProperty(pastedEnding)) : m_form.ending;
}

/// It is a format of the document, because formats take part in undo.
void CodeEditor::setLineEnding(LineEnding ending)
{
    QTextFrame *const whole = document()->rootFrame();
    QTextFrameFormat format = whole->frameFormat();
    format.setProperty(pastedEnding, int(ending));
    whole->setFrameFormat(format);
}

QMimeData *CodeEditor::createMimeDataFromSelection() const
{
    // Qt's own would turn U+00A0 into a space.
    const QTextCursor cursor = textCursor();
    auto *const data = new QMimeData;
    const QString text =
        SoftBreaks::joined(cursor.selectedText(), m_breaks->starts(), cursor.selectionStart());
    data->setText(withLineEnding(text, lineEnding()));
    return data;
}

} // namespace etcdscope
