// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/problemdisplay.h"

#include "core/base/utf8.h"
#include "core/edit/writes/valuedocument.h"
#include "core/values/content/textsearch.h"
#include "core/values/kubernetes/valuemarks.h"
#include "ui/edit/values/valueproblems.h"
#include "ui/edit/values/valuereader.h"
#include "ui/edit/values/viewers/viewerstack.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/workspace/problemlist.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

/// Converts an offset in bytes to one in TextSnapshot::text().
int textOffset(const QByteArray &bytes, qsizetype offset)
{
    const QByteArrayView before = QByteArrayView(bytes).first(std::min(offset, bytes.size()));
    return int(wholeText(before).size() - before.count("\r\n"));
}

} // namespace

ProblemDisplay::ProblemDisplay(const ValueDocument &document, ValueProblems &problems,
                               const ViewerStack &viewers, ProblemList &list)
    : m_document(document)
    , m_problems(problems)
    , m_viewers(viewers)
    , m_list(list)
{
}

void ProblemDisplay::update()
{
    const Problems problems = m_document.problems();
    const bool isOnScreen = m_document.isBlocked() || showsCheckedText();
    m_list.setProblems(m_document.key(), problems, isOnScreen && !m_viewers.chosenText()->isReadOnly(),
                       m_problems.problemsInOtherKeys());
    if (!m_problems.isCurrent() && !m_document.isBlocked() && !problems.isEmpty())
        return; // keep the old marks, which move with the text, until the new result arrives
    std::vector<ProblemMark> marks;
    for (const Problem &problem : isOnScreen ? problems : Problems()) {
        const QByteArray token = m_problems.checkedText().mid(
            problem.begin, std::min<qsizetype>(problem.end - problem.begin, 400));
        if (problem.line > 0)
            marks.push_back({problem.line, problem.column, wholeText(token).size(),
                             problem.kind == Problem::Kind::Syntax});
    }
    for (CodeEditor *const text : std::initializer_list<CodeEditor *>{m_viewers.text(), m_viewers.reader()})
        text->markProblems(text == m_viewers.chosenText() ? marks : std::vector<ProblemMark>());
}

Validation ProblemDisplay::validation() const
{
    Validation input = m_document.validation();
    if (m_viewers.chosen().decodes() && showsCheckedText())
        input.shownText = m_viewers.reader()->bytes();
    return input;
}

bool ProblemDisplay::showsCheckedText() const
{
    if (!m_viewers.chosen().decodes())
        return m_viewers.chosen().id == textViewer && m_document.encoding().wrappers.isEmpty() &&
               !isEncrypted(m_document.bytes()) && m_problems.result().syntax != TextSyntax::Notation;
    const ValueReader &reader = *m_viewers.reader();
    const bool isFullyLoaded = !reader.isDecoding() && !reader.isLoading() && !reader.isTruncated();
    return isFullyLoaded && !reader.decoded().isExpanded && !reader.decoded().text.isEmpty() &&
           decoderOf(reader.decoded().value.encoding.format).isText;
}

std::optional<Problem> ProblemDisplay::nextProblem() const
{
    const Problems problems = m_document.problems();
    if (problems.isEmpty())
        return std::nullopt;
    const TextPosition cursor =
        m_viewers.chosenText()->positionAt(m_viewers.chosenText()->textCursor().position());
    const auto next = std::ranges::find_if(problems, [&cursor](const Problem &one) {
        return std::pair(one.line, one.column) > std::pair<qsizetype, qsizetype>(cursor.line, cursor.column);
    });
    return next == problems.end() ? problems.first() : *next;
}

void ProblemDisplay::applyFix(const Problem &problem)
{
    CodeEditor *const text = m_viewers.chosenText();
    const QByteArray checked = m_problems.checkedText();
    if (!problem.fix || !showsCheckedText() || text->bytes() != checked)
        return m_problems.checkNow(); // the fix may be outdated, so validate again instead
    if (text->masks().hasMasks()) {   // the fix is for the unmasked text, and may need masking itself
        text->masks().edit(problem.fix->appliedTo(checked));
        return m_problems.checkNow();
    }
    std::vector<TextReplacement> replacement{{textOffset(checked, problem.fix->begin),
                                              textOffset(checked, problem.fix->end),
                                              wholeText(problem.fix->text)}};
    text->snapshot().mapToDocument(replacement);
    if (text->replace(replacement))
        m_problems.checkNow();
}

} // namespace etcdscope
