// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/linematch.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QList>
#include <QString>

namespace etcdscope {

/// A part that is equal on both sides, or one that differs. In a part that differs, the left side was removed
/// and the right side added. Counted in lines; in bytes if the difference is binary.
struct DifferenceBlock
{
    bool equal = false;
    LineRange left;
    LineRange right;

    bool operator==(const DifferenceBlock &) const = default;
};

/// The difference between two values. A plain value that can be passed to another thread.
struct Difference
{
    QByteArray left;
    QByteArray right;
    QList<LineSpan> leftLines; ///< empty if binary
    QList<LineSpan> rightLines;
    QList<DifferenceBlock> blocks; ///< in order; together they cover both sides completely
    bool binary = false;   ///< one side is not text; blocks: common start, one replaced part, common end
    bool coarse = false;   ///< a limit (MatchLimits) was reached: correct, but maybe not the shortest
    qsizetype removed = 0; ///< lines; bytes if binary
    qsizetype added = 0;
    QString decodedAs; ///< the encoding whose texts `left` and `right` are; empty = they are the values
    qsizetype changedSecrets = 0; ///< behind the masks of maskedValueDifference()

    [[nodiscard]] bool isEmpty() const { return removed == 0 && added == 0; }
};

/// Compares two values line by line. A line includes its '\n'. If a value contains a NUL or invalid UTF-8,
/// the values are compared by bytes. May be called on any thread. Small values take microseconds, values at
/// the limits some 100 ms.
[[nodiscard]] Difference differenceOf(const QByteArray &left, const QByteArray &right,
                                      const MatchLimits &limits = {});

enum class DifferenceKind { Equal, Removed, Added };

struct DifferenceLine
{
    DifferenceKind kind = DifferenceKind::Equal;
    qsizetype left = -1;  ///< index of the left line; -1 = added
    qsizetype right = -1; ///< index of the right line; -1 = removed

    bool operator==(const DifferenceLine &) const = default;
};

/// Changes that are close to each other, with the equal lines around them.
struct DifferenceHunk
{
    LineRange left;
    LineRange right;
    QList<DifferenceLine> lines;
};

/// Returns the hunks to show, with `context` equal lines around every change. Not for a binary difference,
/// which has no lines.
[[nodiscard]] QList<DifferenceHunk> hunksOf(const Difference &difference, qsizetype context = 3);

/// Returns the line's bytes with its line ending. They belong to `difference`.
[[nodiscard]] QByteArrayView lineBytes(const Difference &difference, const DifferenceLine &line);

/// How many bytes two views have in common at the start, and in the rest at the end.
struct CommonEnds
{
    qsizetype start = 0;
    qsizetype tail = 0;
};
[[nodiscard]] CommonEnds commonEndsOf(QByteArrayView left, QByteArrayView right);
/// Like commonEndsOf(), for highlighting: the differing part has whole words and numbers, unless those are
/// very long, and always whole characters.
[[nodiscard]] CommonEnds commonWordsOf(QByteArrayView left, QByteArrayView right);

} // namespace etcdscope
