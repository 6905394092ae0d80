// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>
#include <QList>

namespace etcdscope {

/// `count` lines from the line with index `first` on. In bytes where that is said.
struct LineRange
{
    qsizetype first = 0;
    qsizetype count = 0;

    [[nodiscard]] qsizetype end() const { return first + count; }
    bool operator==(const LineRange &) const = default;
};

/// The position of a line in its text. The line includes its '\n'.
struct LineSpan
{
    qsizetype offset = 0;
    qsizetype length = 0;

    bool operator==(const LineSpan &) const = default;
};

/// Splits bytes into lines. A line ends after '\n' or at the end of the bytes, so every byte is in exactly
/// one line. Empty bytes have no lines.
[[nodiscard]] QList<LineSpan> splitLines(QByteArrayView bytes);

/// Lines that are equal on both sides.
struct LineRun
{
    qsizetype left = 0;
    qsizetype right = 0;
    qsizetype count = 0;

    bool operator==(const LineRun &) const = default;
};

/// Limits for the cost of a comparison.
struct MatchLimits
{
    qsizetype bytes = 16 * 1024 * 1024; ///< both sides; above: only the common start and end are found
    qsizetype lines = 400'000;          ///< both sides; above: only the common start and end are found
    int edits = 1000; ///< inserted and removed lines; above: lines that occur once on each side are anchors
};

struct LineMatch
{
    QList<LineRun> runs; ///< ascending on both sides; no run is empty
    bool coarse = false; ///< a limit was reached: correct, but maybe not the shortest difference
};

/// Finds the lines that two texts have in common. Within the limits, the result is the shortest edit script
/// (Myers, An O(ND) Difference Algorithm, 1986). May be called on any thread. Takes some 50 ms at the limits.
[[nodiscard]] LineMatch matchLines(QByteArrayView left, const QList<LineSpan> &leftLines,
                                   QByteArrayView right, const QList<LineSpan> &rightLines,
                                   const MatchLimits &limits = {});

} // namespace etcdscope
