// SPDX-License-Identifier: Apache-2.0
#include "core/values/validation/conflictmarkers.h"

#include "core/values/content/configfields.h"
#include "core/values/validation/document.h"

namespace etcdscope {

namespace {

constexpr QLatin1String conflictDetail("merge conflict marker");

} // namespace

std::optional<Problem> findConflictMarker(const Document &document)
{
    const QByteArray &text = document.text;
    // Git's middle marker "=======" is not searched for, because such a line also underlines headings.
    for (const QByteArrayView marker : {"<<<<<<< ", ">>>>>>> "}) {
        for (qsizetype at = 0; (at = text.indexOf(marker.front(), at)) >= 0; ++at) {
            if ((at > 0 && text[at - 1] != '\n') || !QByteArrayView(text).sliced(at).startsWith(marker))
                continue;
            Problem problem = document.problemAt(Problem::Kind::Syntax, at, at + marker.size() - 1);
            problem.error = errorInText(DecodingProblem::Malformed, at, text);
            problem.error.detail = conflictDetail;
            problem.error.step = QString::fromLatin1(decoderOfSyntax(document.syntax).name);
            return problem;
        }
    }
    return std::nullopt;
}

bool isConflictMarker(const Problem &problem)
{
    return problem.error.detail == conflictDetail;
}

} // namespace etcdscope
