// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/linematch.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QList>

#include <optional>

namespace etcdscope {

enum class MergeKind {
    Unchanged, ///< equal in all three
    Mine,      ///< only I changed it
    Theirs,    ///< only they changed it
    Both,      ///< both made the same change
    Conflict,  ///< both changed it differently
};

/// Lines of the three texts that correspond to each other.
struct MergeChunk
{
    MergeKind kind = MergeKind::Unchanged;
    LineRange base;
    LineRange mine;
    LineRange theirs;

    bool operator==(const MergeChunk &) const = default;
};

/// One of the three texts, with its lines.
struct MergeText
{
    QByteArray bytes;
    QList<LineSpan> lines;

    [[nodiscard]] QByteArrayView line(qsizetype index) const;
    [[nodiscard]] QByteArrayView range(LineRange range) const;
};

/// A three-way comparison. A binary value counts as one line.
struct Merge
{
    MergeText base;
    MergeText mine;
    MergeText theirs;
    QList<MergeChunk> chunks; ///< in order; together they cover all three texts completely
    bool binary = false;
    bool coarse = false; ///< a limit of MatchLimits was reached: chunks may be larger than necessary
    int conflicts = 0;
};

/// Returns who has changed the lines of `chunk`, whatever its `kind` says.
[[nodiscard]] MergeKind kindOf(const Merge &merge, const MergeChunk &chunk);

/// Compares my text and their text with the text that both started from. May be called on any thread.
[[nodiscard]] Merge mergeOf(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs,
                            const MatchLimits &limits = {});

/// Returns the text with the changes of both sides. In conflicts, my lines are used.
[[nodiscard]] QByteArray mergedOverTheirs(const Merge &merge);

} // namespace etcdscope
