// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/charsetedit.h"
#include "core/values/content/textsearch.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/editor/softbreaks.h"

#include <QScopedValueRollback>
#include <QTextBlock>
#include <QTextCursor>

namespace etcdscope {

void TextSnapshot::mapToDocument(std::vector<TextReplacement> &matches) const
{
    size_t passed = 0; // breaks that only split long lines, counted up to the current offset
    const auto passBreaksBefore = [&](qsizetype offset) {
        while (passed < softStarts.size() && softStarts[passed] - 1 - qsizetype(passed) < offset)
            ++passed;
        return qsizetype(passed);
    };
    for (TextReplacement &match : matches) {
        match.from += passBreaksBefore(match.from + 1);
        match.to += passBreaksBefore(match.to);
    }
}

/// Whether the text still fits its size limit and character set after `replacements`. If not, emits why.
bool CodeEditor::admits(const std::vector<TextReplacement> &replacements)
{
    qsizetype size = document()->characterCount();
    QString checked;
    for (const TextReplacement &replacement : replacements) {
        size += replacement.text.size() - (replacement.to - replacement.from);
        if (m_charset != Charset::Utf8 && replacement.text != checked &&
            firstUnstorable(m_masks->table().restore(replacement.text.toUtf8()).text, m_charset)) {
            select({int(replacement.from), int(replacement.to)});
            return admits(replacement.text);
        }
        if (checked != replacement.text)
            m_masks->m_table.reserve(replacement.text.toUtf8());
        checked = replacement.text;
    }
    if (size > largestValue)
        emit pasteRefused(size, largestValue);
    return size <= largestValue;
}

bool CodeEditor::replace(const std::vector<TextReplacement> &replacements)
{
    if (replacements.empty() || isReadOnly() || !admits(replacements))
        return false;
    applyReplacements(replacements, false);
    return true;
}

/// Masks or reveals secrets in the document. This does not count as an edit: the value's bytes stay the same.
void CodeEditor::replaceMasks(const std::vector<TextReplacement> &replacements, bool joinsLastStep)
{
    if (replacements.empty())
        return;
    const QScopedValueRollback setting(m_settingText, true);
    setMarks({});
    applyReplacements(replacements, joinsLastStep);
    updateWrapping();
}

void CodeEditor::applyReplacements(const std::vector<TextReplacement> &replacements, bool joinsLastStep)
{
    // Look up the line endings before editing, because line numbers are stale inside an edit block.
    std::vector<LineEnding> endings(replacements.size(), lineEnding());
    for (size_t i = 0; i < replacements.size(); ++i) {
        if (replacements[i].text.contains(u'\n'))
            endings[i] = endingOfLineAt(int(replacements[i].from));
    }
    const qsizetype tail = document()->characterCount() - replacements.back().to;
    const QTextCharFormat plain;
    QTextCursor cursor = textCursor(); // undo returns to this position
    joinsLastStep ? cursor.joinPreviousEditBlock() : cursor.beginEditBlock();
    for (size_t i = replacements.size(); i-- > 0;) {
        cursor.setPosition(int(replacements[i].from));
        const QTextBlockFormat format = cursor.blockFormat();
        cursor.setPosition(int(replacements[i].to), QTextCursor::KeepAnchor);
        cursor.removeSelectedText();
        // Deleting a line break can give the block the next block's format. Restore its own, or the real line
        // ending before it could become a soft break, which is not saved.
        if (cursor.blockFormat() != format)
            cursor.setBlockFormat(format);
        // In JSON, a replacement can contain a mask character escaped as \uXXXX. Make it a mask again.
        const QStringList lines =
            fromDocumentText(m_masks->table().withUnescapedMasks(replacements[i].text)).split(u'\n');
        for (qsizetype line = 0; line < lines.size(); ++line) {
            if (line > 0)
                insertLineEnding(cursor, endings[i]);
            cursor.insertText(lines[line], plain);
        }
    }
    for (int at = int(replacements.front().from); at <= document()->characterCount() - tail;
         at = cursor.block().position() + cursor.block().length()) {
        cursor.setPosition(at);
        SoftBreaks::splitLongBlock(cursor);
    }
    cursor.endEditBlock();
}

} // namespace etcdscope
