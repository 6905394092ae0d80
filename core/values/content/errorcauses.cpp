// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/errorcauses.h"

#include <algorithm>

namespace etcdscope {

bool startsWithNonNumber(QByteArrayView text)
{
    const QByteArrayView word = text.sliced(text.startsWith('-') ? 1 : 0);
    return word.startsWith("NaN") || word.startsWith("Infinity");
}

void nameCauseOfError(DecodingError &error, QByteArrayView text)
{
    using enum DecodingProblem;
    if (error.problem == TooLarge || error.problem == TooDeep || error.problem == Repetitive)
        return;
    const qsizetype offset = std::clamp<qsizetype>(error.offset, 0, text.size());
    const QByteArrayView rest = text.sliced(offset);
    const bool isInJsonValue = error.problem == ExpectedValue || error.problem == InvalidNumber;
    const bool followsLoneReturn = offset > 0 && text[offset - 1] == '\r' && !rest.startsWith('\n');
    const bool isAtLoneReturn = rest.startsWith('\r') && !rest.startsWith("\r\n");
    if (isInJsonValue && startsWithNonNumber(rest))
        error.detail = errorcause::nonNumber;
    else if (rest.startsWith("\u00a0"))
        error.detail = errorcause::noBreakSpace;
    else if (error.step == u"TOML" && (followsLoneReturn || isAtLoneReturn))
        error.detail = errorcause::carriageReturn;
    else
        return;
    error.problem = Malformed;
}

} // namespace etcdscope
