// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/changedlines.h"

#include "core/values/content/compare/linematch.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Ends every line with '\n', so that appending a line does not also modify the one before it.
QByteArray withTerminatedLines(QByteArray text)
{
    if (!text.contains('\n'))
        text.replace('\r', "\r\n");
    return text + (text.contains("\r\n") ? "\r\n" : "\n");
}

} // namespace

std::optional<qsizetype> countChangedLines(const QByteArray &before, const QByteArray &after)
{
    const MatchLimits limits;
    if (before.size() + after.size() > limits.bytes)
        return std::nullopt;
    const QByteArray left = withTerminatedLines(before);
    const QByteArray right = withTerminatedLines(after);
    if (left.count('\n') + right.count('\n') > limits.lines)
        return std::nullopt;
    const QList<LineSpan> leftLines = splitLines(left);
    const QList<LineSpan> rightLines = splitLines(right);
    QList<LineRun> runs = matchLines(left, leftLines, right, rightLines).runs;
    runs.append({leftLines.size(), rightLines.size(), 0});
    qsizetype changed = 0;
    LineRun previous;
    for (const LineRun &run : std::as_const(runs)) {
        changed += std::max(run.left - previous.left, run.right - previous.right) - previous.count;
        previous = run;
    }
    return changed;
}

} // namespace etcdscope
