// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/lineendings.h"

#include "ui/widgets/editor/softbreaks.h"

#include <QString>
#include <QTextBlock>
#include <QTextCursor>
#include <QTextDocument>
#include <QTextFormat>
#include <QTextFrame>

#include <cstddef>

namespace etcdscope {

namespace {

// These properties hold the text's usual line ending. They are set on the root frame, so undo restores them.
constexpr int pastedEnding = QTextFormat::UserProperty + 2;
constexpr int pastedMixed = QTextFormat::UserProperty + 3;
// A line's own ending, if it differs from the text's. It is stored in the format of the block separator
// character, because that moves with the line break during edits, and a block format does not.
constexpr int ownEnding = QTextFormat::UserProperty + 4;

} // namespace

LineEndings::LineEndings(QTextDocument &document, const SoftBreaks &breaks)
    : m_document(document)
    , m_breaks(breaks)
{
}

void LineEndings::setLoaded(const TextForm &form)
{
    m_loadedEnding = form.ending;
    m_isLoadedMixed = form.isMixed;
}

LineEnding LineEndings::usual() const
{
    const QTextFormat format = m_document.rootFrame()->frameFormat();
    return format.hasProperty(pastedEnding) ? LineEnding(format.intProperty(pastedEnding)) : m_loadedEnding;
}

bool LineEndings::areMixed() const
{
    const QTextFormat format = m_document.rootFrame()->frameFormat();
    return format.hasProperty(pastedMixed) ? format.boolProperty(pastedMixed) : m_isLoadedMixed;
}

void LineEndings::adopt(const TextForm &form)
{
    if (form.ending == usual() && form.isMixed == areMixed())
        return;
    QTextFrame *const whole = m_document.rootFrame();
    QTextFrameFormat format = whole->frameFormat();
    format.setProperty(pastedEnding, int(form.ending));
    format.setProperty(pastedMixed, form.isMixed);
    whole->setFrameFormat(format);
}

bool LineEndings::hasAnyOutside(const QTextCursor &selection) const
{
    return m_breaks.lineOf(m_document.findBlock(selection.selectionStart())) > 0 ||
           m_breaks.lineOf(m_document.findBlock(selection.selectionEnd())) < m_breaks.lineCount() - 1;
}

LineEnding LineEndings::before(const QTextBlock &block, LineEnding usual)
{
    const QTextCharFormat format = block.charFormat();
    return format.hasProperty(ownEnding) ? LineEnding(format.intProperty(ownEnding)) : usual;
}

LineEnding LineEndings::ofLineAt(int position) const
{
    if (!areMixed())
        return usual();
    const int line = m_breaks.lineOf(m_document.findBlock(position));
    const int next = qMin(line + 1, m_breaks.lineCount() - 1);
    return next > 0 ? before(m_breaks.blockOfLine(next), usual()) : usual();
}

std::vector<LineEnding> LineEndings::between(int from, int to) const
{
    std::vector<LineEnding> endings;
    if (!areMixed())
        return endings;
    const LineEnding common = usual();
    for (QTextBlock block = m_document.findBlock(from).next(); block.isValid() && block.position() <= to;
         block = block.next()) {
        if (!SoftBreaks::isContinuation(block))
            endings.push_back(before(block, common));
    }
    return endings;
}

void LineEndings::insert(QTextCursor &cursor, LineEnding ending) const
{
    QTextCharFormat format;
    if (ending != usual())
        format.setProperty(ownEnding, int(ending));
    SoftBreaks::insertLineEnding(cursor, format);
}

void LineEndings::insertLines(QTextCursor &cursor, const TextForm &form) const
{
    const LineEnding common = usual();
    qsizetype from = 0;
    cursor.beginEditBlock();
    if (form.isMixed || form.ending != common) {
        size_t line = 0;
        for (qsizetype at = form.text.indexOf(u'\n'); at >= 0; at = form.text.indexOf(u'\n', at + 1)) {
            const LineEnding ending = form.isMixed ? form.endings[line++] : form.ending;
            if (ending == common)
                continue;
            m_breaks.insert(cursor, form.text.sliced(from, at - from));
            insert(cursor, ending);
            from = at + 1;
        }
    }
    m_breaks.insert(cursor, form.text.sliced(from));
    cursor.endEditBlock();
}

} // namespace etcdscope
