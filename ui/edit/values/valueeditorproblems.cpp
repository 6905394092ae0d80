// SPDX-License-Identifier: Apache-2.0
// How ValueEditor shows the problems of its value.
#include "ui/edit/values/valueeditor.h"

#include "core/base/utf8.h"
#include "core/edit/writes/keyspace.h"
#include "core/values/content/textsearch.h"
#include "core/values/kubernetes/valuemarks.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/edit/values/valuereader.h"
#include "ui/text/decodingtext.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/hex/hexview.h"
#include "ui/workspace/problemlist.h"

namespace etcdscope {

namespace {

/// Converts an offset in bytes to one in TextSnapshot::text().
int textOffset(const QByteArray &bytes, qsizetype offset)
{
    const QByteArrayView before = QByteArrayView(bytes).first(std::min(offset, bytes.size()));
    return int(wholeText(before).size() - before.count("\r\n"));
}

} // namespace

void ValueEditor::connectProblems()
{
    connect(m_problems, &ValueProblems::changed, this, [this] {
        m_document.setValidationResult(m_problems->result());
        updateDetection();
        emit problemChanged();
    });
    connect(this, &ValueEditor::problemChanged, this, &ValueEditor::showProblems);
    connect(m_problemList, &ProblemList::activated, this, &ValueEditor::goTo);
    connect(m_problemList, &ProblemList::fixRequested, this, &ValueEditor::applyFix);
    connect(m_reader, &CodeEditor::loaded, m_problems, &ValueProblems::checkSoon);
    connect(m_text, &CodeEditor::loaded, this, &ValueEditor::showProblems);
}

void ValueEditor::setKeySpace(KeySpace &keys)
{
    m_problems->setKeySpace(keys);
    m_problemList->enableIgnoreMenu(keys.preferences(), keys.index().separator());
}

void ValueEditor::setNewKey(const Encoding &ofRule)
{
    m_document.setNewKey(ofRule);
    m_problems->checkSoon();
}

Validation ValueEditor::validation() const
{
    Validation input = m_document.validation();
    if (m_viewer.decodes() && showsCheckedText())
        input.shownText = m_reader->bytes();
    return input;
}

/// Whether the shown text is the validated text, so that the lines and columns of problems apply to it.
bool ValueEditor::showsCheckedText() const
{
    if (!m_viewer.decodes())
        return m_viewer.id == textViewer && encoding().wrappers.isEmpty() &&
               !isEncrypted(m_document.bytes()) && m_problems->result().syntax != TextSyntax::Notation;
    const bool isFullyLoaded = !m_reader->isDecoding() && !m_reader->isLoading() && !m_reader->isTruncated();
    return isFullyLoaded && !m_reader->decoded().isExpanded && !m_reader->decoded().text.isEmpty() &&
           decoderOf(m_reader->decoded().value.encoding.format).isText;
}

QString ValueEditor::problem() const
{
    return isBlocked() ? DecodingText::notEncoded(*m_document.blockingError()) : QString();
}

void ValueEditor::showProblems()
{
    const Problems problems = m_document.problems();
    const bool isOnScreen = isBlocked() || showsCheckedText();
    m_problemList->setProblems(m_document.key(), problems, isOnScreen && !shownText()->isReadOnly(),
                               m_problems->problemsInOtherKeys());
    if (!m_problems->isCurrent() && !isBlocked() && !problems.isEmpty())
        return; // keep the old marks, which move with the text, until the new result arrives
    std::vector<ProblemMark> marks;
    for (const Problem &problem : isOnScreen ? problems : Problems()) {
        const QByteArray token = m_problems->checkedText().mid(
            problem.begin, std::min<qsizetype>(problem.end - problem.begin, 400));
        if (problem.line > 0)
            marks.push_back({problem.line, problem.column, wholeText(token).size(),
                             problem.kind == Problem::Kind::Syntax});
    }
    for (CodeEditor *const text : std::initializer_list<CodeEditor *>{m_text, m_reader})
        text->markProblems(text == shownText() ? marks : std::vector<ProblemMark>());
}

void ValueEditor::goToProblem()
{
    const Problems problems = m_document.problems();
    if (problems.isEmpty())
        return;
    const TextPosition cursor = shownText()->positionAt(shownText()->textCursor().position());
    const auto next = std::ranges::find_if(problems, [&cursor](const Problem &one) {
        return std::pair(one.line, one.column) > std::pair<qsizetype, qsizetype>(cursor.line, cursor.column);
    });
    goTo(next == problems.end() ? problems.first() : *next);
}

void ValueEditor::goTo(const Problem &problem)
{
    if (problem.line > 0) {
        if (!isBlocked() && !showsCheckedText())
            showIn(encoding().wrappers.isEmpty() ? textViewer : decodedViewer);
        shownText()->goTo(problem.line, problem.column);
    } else if (!isBlocked() && encoding().wrappers.isEmpty() && problem.kind == Problem::Kind::Syntax) {
        showIn(hexViewer);
        m_hex->select(problem.error.offset, problem.error.offset);
    }
    focusViewer();
}

void ValueEditor::applyFix(const Problem &problem)
{
    flush();
    CodeEditor *const text = shownText();
    const QByteArray checked = m_problems->checkedText();
    focusViewer();
    if (!problem.fix || !showsCheckedText() || text->bytes() != checked)
        return m_problems->checkNow(); // the fix may be outdated, so validate again instead
    if (text->masks().hasMasks()) {    // the fix is for the unmasked text, and may need masking itself
        text->masks().edit(problem.fix->appliedTo(checked));
        return m_problems->checkNow();
    }
    std::vector<TextReplacement> replacement{{textOffset(checked, problem.fix->begin),
                                              textOffset(checked, problem.fix->end),
                                              wholeText(problem.fix->text)}};
    text->snapshot().mapToDocument(replacement);
    if (text->replace(replacement))
        m_problems->checkNow();
}

} // namespace etcdscope
