// SPDX-License-Identifier: Apache-2.0
// The commands of CodeEditor, and its automatic indentation.
#include "ui/widgets/editor/codeeditor.h"

#include "ui/text/format.h"
#include "ui/widgets/editor/brackets.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/editoroptions.h"
#include "ui/widgets/editor/folding.h"
#include "ui/widgets/editor/selectedlines.h"
#include "ui/widgets/editor/softbreaks.h"
#include "ui/widgets/editor/tabcapture.h"
#include "ui/widgets/lists/viewhint.h"

#include <QRegularExpression>
#include <QTextBlock>

#include <algorithm>

namespace etcdscope {

void CodeEditor::run(EditorCommand command)
{
    if (changesOptions(command))
        return EditorOptions::shared().run(command);
    if (editsText(command))
        return editLines(command);
    if (command == EditorCommand::GoToBracket)
        goToBracket();
    else if (command == EditorCommand::Fold && !isLoading())
        m_folding->foldAround(textCursor().block());
    else if (command == EditorCommand::Unfold)
        m_folding->unfold(textCursor().block());
}

void CodeEditor::editLines(EditorCommand command)
{
    if (isLoading() && isEditable() && !isTruncated())
        return emit editRefused();
    if (isReadOnly())
        return answerRefusedEdit(*this);
    SelectedLines lines(*this);
    QString refusal;
    if (lines.size() > largestPaste)
        refusal = tr("At most %1 of lines can be changed at once.").arg(formatSize(largestPaste));
    else if (command == EditorCommand::Indent)
        lines.indent();
    else if (command == EditorCommand::Outdent)
        lines.outdent();
    else if (command == EditorCommand::ToggleComment)
        refusal = lines.toggleComment();
    else if (command == EditorCommand::DuplicateLines)
        lines.duplicate();
    else if (command == EditorCommand::MoveLinesUp || command == EditorCommand::MoveLinesDown)
        lines.move(command == EditorCommand::MoveLinesUp);
    if (!refusal.isEmpty())
        emit commandRefused(refusal);
}

void CodeEditor::goToBracket()
{
    const int position = textCursor().position();
    const auto pair = bracketsAround(document()->toRawText(), m_breaks->starts(), position);
    if (!pair || pair->close < 0)
        return;
    const int target = position >= pair->close ? pair->open : pair->close;
    select({target, target});
}

void CodeEditor::rewrite(const QByteArray &bytes)
{
    const TextForm form = toTextForm(m_masks->hideSecrets(bytes));
    const TextPosition position = positionAt(textCursor().position());
    m_indentation = detectIndentation(bytes);
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next())
        m_folding->unfold(block);
    QTextCursor cursor = textCursor();
    cursor.beginEditBlock();
    cursor.select(QTextCursor::Document);
    cursor.removeSelectedText();
    adoptLineEndings(form);
    insertLines(cursor, form);
    cursor.endEditBlock();
    updateWrapping();
    goTo(std::min(position.line, lineCount()), 1);
}

int CodeEditor::lineCount() const
{
    return m_breaks->lineCount();
}

TextPosition CodeEditor::positionAt(int position) const
{
    return countPosition(position, !m_masks->table().isEmpty());
}

TextPosition CodeEditor::shownPositionAt(int position) const
{
    return countPosition(position, false);
}

TextPosition CodeEditor::countPosition(int position, bool countsSecrets) const
{
    const int line = m_breaks->lineOf(document()->findBlock(position));
    int column = 1;
    for (QTextBlock block = m_breaks->blockOfLine(line); block.isValid() && block.position() < position;
         block = block.next()) {
        const QString text = block.text().left(position - block.position());
        column += int(std::count_if(text.begin(), text.end(), [](QChar c) { return !c.isLowSurrogate(); }));
        for (qsizetype at = countsSecrets ? m_masks->table().indexOfMask(text) : -1; at >= 0;
             at = m_masks->table().indexOfMask(text, at + 1))
            column += columnsOf(text, at) - 1;
    }
    return {line + 1, column};
}

Indentation CodeEditor::indentation() const
{
    return {m_indentation.usesTabs && m_syntax != TextSyntax::Yaml, m_indentation.width};
}

void CodeEditor::indentWithTab()
{
    captureTab(*this, [this](bool backwards) { typeTab(backwards); });
}

void CodeEditor::typeTab(bool backwards)
{
    if (backwards || textCursor().hasSelection() || isReadOnly())
        return editLines(backwards ? EditorCommand::Outdent : EditorCommand::Indent);
    const QString unit = indentation().unit();
    const int column = positionAt(textCursor().position()).column - 1;
    textCursor().insertText(unit.sliced(column % unit.size()), QTextCharFormat());
    ensureCursorVisible();
}

/// Returns the leading whitespace of the line at `position`, cut off at that position.
QString CodeEditor::indentBefore(int position) const
{
    const QTextBlock first = m_breaks->blockOfLine(m_breaks->lineOf(document()->findBlock(position)));
    return leadingWhitespace(first.text().left(position - first.position()));
}

void CodeEditor::breakLine()
{
    // Matches a YAML line that opens a block: "key:", "key: |" or "- key:". Group 1 is the list dashes.
    static const QRegularExpression yamlParent(QStringLiteral("^((?:- +)*+)[^#]*:(?: +[|>][-+]?)?$"));
    QTextCursor cursor = textCursor();
    const int start = cursor.selectionStart();
    const QTextBlock block = document()->findBlock(start);
    const QString before = block.text().first(start - block.position()).trimmed();
    const qsizetype bracket = before.isEmpty() ? -1 : openingBrackets.indexOf(before.back());
    const QString outer = indentBefore(start);
    QString inner = outer;
    if (bracket >= 0)
        inner += indentation().unit();
    else if (const auto key = yamlParent.match(before); m_syntax == TextSyntax::Yaml && key.hasMatch())
        inner += QString(key.capturedLength(1), u' ') + indentation().unit();
    const LineEnding ending = endingOfLineAt(start);
    cursor.beginEditBlock();
    cursor.removeSelectedText();
    insertLineEnding(cursor, ending);
    cursor.insertText(inner);
    if (const int inside = cursor.position();
        bracket >= 0 && document()->characterAt(inside) == closingBrackets[bracket]) {
        insertLineEnding(cursor, ending);
        cursor.insertText(outer);
        cursor.setPosition(inside);
    }
    cursor.endEditBlock();
    setTextCursor(cursor);
    ensureCursorVisible();
}

/// If `typed` is a closing bracket on a blank line, inserts it with the indentation of the line that has the
/// opening bracket. Otherwise returns false.
bool CodeEditor::typeClosingBracket(const QString &typed)
{
    QTextCursor cursor = textCursor();
    const qsizetype bracket = typed.size() == 1 ? closingBrackets.indexOf(typed.front()) : -1;
    if (bracket < 0 || cursor.hasSelection() || SoftBreaks::isContinuation(cursor.block()) ||
        leadingWhitespace(cursor.block().text()) != cursor.block().text())
        return false;
    const auto pair = bracketsAround(document()->toRawText(), m_breaks->starts(), cursor.position());
    if (!pair || document()->characterAt(pair->open) != openingBrackets[bracket])
        return false;
    cursor.movePosition(QTextCursor::StartOfBlock, QTextCursor::KeepAnchor);
    cursor.insertText(indentBefore(pair->open) + typed, QTextCharFormat());
    setTextCursor(cursor);
    return true;
}

} // namespace etcdscope
