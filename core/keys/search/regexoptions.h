// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QRegularExpression>

namespace etcdscope {

/// The options to put before a user's regex. Without the limits, `(a+)+$` can hold a thread for years.
[[nodiscard]] inline QString regexOptions(const QString &regex, qint64 maxSteps)
{
    // The JIT of PCRE2 10.42 can skip a match if a repeat follows alternatives, as for (b|^)b*\w in "b".
    // A leading .* prevents that for its own branch, and needs the optimisations to take linear time.
    static const QRegularExpression atRisk(
        QStringLiteral(R"((?s)^(?!\.\*(?!.*\|.*\())[^|]*+\|[^)]*+\).*[*+{])"));
    return QStringLiteral("(*LIMIT_MATCH=%1)(*LIMIT_DEPTH=2000)(*LIMIT_HEAP=4096)").arg(maxSteps) +
           QLatin1String(regex.contains(atRisk) ? "(*NO_START_OPT)" : "");
}

} // namespace etcdscope
