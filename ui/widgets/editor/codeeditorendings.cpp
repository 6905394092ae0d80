// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/textconversion.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/softbreaks.h"

#include <QString>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>
#include <QTextFormat>
#include <QTextFrame>
#include <QtGlobal>

#include <cstddef>
#include <vector>

namespace etcdscope {

namespace {

// These properties hold the text's usual line ending. They are set on the root frame, so undo restores them.
constexpr int pastedEnding = QTextFormat::UserProperty + 2;
constexpr int pastedMixed = QTextFormat::UserProperty + 3;
// A line's own ending, if it differs from the text's. It is stored in the format of the block separator
// character, because that moves with the line break during edits, and a block format does not.
constexpr int ownEnding = QTextFormat::UserProperty + 4;

} // namespace

LineEnding CodeEditor::lineEnding() const
{
    const QTextFormat format = document()->rootFrame()->frameFormat();
    return format.hasProperty(pastedEnding) ? LineEnding(format.intProperty(pastedEnding)) : m_form.ending;
}

bool CodeEditor::mixesLineEndings() const
{
    const QTextFormat format = document()->rootFrame()->frameFormat();
    return format.hasProperty(pastedMixed) ? format.boolProperty(pastedMixed) : m_form.isMixed;
}

/// Makes the line endings of `form` the document's default. Call it when `form` replaces the whole text.
void CodeEditor::adoptLineEndings(const TextForm &form)
{
    if (form.ending == lineEnding() && form.isMixed == mixesLineEndings())
        return;
    QTextFrame *const whole = document()->rootFrame();
    QTextFrameFormat format = whole->frameFormat();
    format.setProperty(pastedEnding, int(form.ending));
    format.setProperty(pastedMixed, form.isMixed);
    whole->setFrameFormat(format);
}

bool CodeEditor::hasLineEndingOutside(const QTextCursor &selection) const
{
    return m_breaks->lineOf(document()->findBlock(selection.selectionStart())) > 0 ||
           m_breaks->lineOf(document()->findBlock(selection.selectionEnd())) < m_breaks->lineCount() - 1;
}

LineEnding CodeEditor::endingBefore(const QTextBlock &block, LineEnding usual)
{
    const QTextCharFormat format = block.charFormat();
    return format.hasProperty(ownEnding) ? LineEnding(format.intProperty(ownEnding)) : usual;
}

/// Returns the ending of the line at `position`. The last line has none, and gets that of the line before.
LineEnding CodeEditor::endingOfLineAt(int position) const
{
    if (!mixesLineEndings())
        return lineEnding();
    const int line = m_breaks->lineOf(document()->findBlock(position));
    const int next = qMin(line + 1, m_breaks->lineCount() - 1);
    return next > 0 ? endingBefore(m_breaks->blockOfLine(next), lineEnding()) : lineEnding();
}

/// Returns the line endings in this range, or an empty list if the whole text uses one kind of ending.
std::vector<LineEnding> CodeEditor::endingsBetween(int from, int to) const
{
    std::vector<LineEnding> endings;
    if (!mixesLineEndings())
        return endings;
    const LineEnding usual = lineEnding();
    for (QTextBlock block = document()->findBlock(from).next(); block.isValid() && block.position() <= to;
         block = block.next()) {
        if (!SoftBreaks::isContinuation(block))
            endings.push_back(endingBefore(block, usual));
    }
    return endings;
}

void CodeEditor::insertLineEnding(QTextCursor &cursor, LineEnding ending) const
{
    QTextCharFormat format;
    if (ending != lineEnding())
        format.setProperty(ownEnding, int(ending));
    SoftBreaks::insertLineEnding(cursor, format);
}

/// Inserts the text of `form`. Every line keeps its own line ending.
void CodeEditor::insertLines(QTextCursor &cursor, const TextForm &form) const
{
    const LineEnding usual = lineEnding();
    qsizetype from = 0;
    cursor.beginEditBlock();
    if (form.isMixed || form.ending != usual) {
        size_t line = 0;
        for (qsizetype at = form.text.indexOf(u'\n'); at >= 0; at = form.text.indexOf(u'\n', at + 1)) {
            const LineEnding ending = form.isMixed ? form.endings[line++] : form.ending;
            if (ending == usual)
                continue;
            m_breaks->insert(cursor, form.text.sliced(from, at - from));
            insertLineEnding(cursor, ending);
            from = at + 1;
        }
    }
    m_breaks->insert(cursor, form.text.sliced(from));
    cursor.endEditBlock();
}

} // namespace etcdscope
