// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/merge.h"

namespace etcdscope {

/// The result of a merge while the user resolves it. An open conflict has the lines of the base, so neither
/// side is preferred. Copies are cheap, and serve as undo steps.
class Resolution final
{
public:
    enum class Choice {
        Mine,
        Theirs,
        Both, ///< mine, then theirs
        AsIs, ///< keep the lines that the result has now
    };
    struct Conflict
    {
        MergeChunk chunk = {};
        qsizetype from = 0; ///< byte offsets in text()
        qsizetype to = 0;
        bool isOpen = true;
    };

    Resolution() = default;
    explicit Resolution(const Merge &merge);

    [[nodiscard]] const QByteArray &text() const { return m_text; }
    [[nodiscard]] const QList<Conflict> &conflicts() const { return m_conflicts; }
    [[nodiscard]] int openCount() const;
    /// Returns text() with my lines in the open conflicts. Merging it again finds those conflicts again.
    [[nodiscard]] QByteArray draftText() const;

    void accept(qsizetype index, Choice choice);
    /// Returns the resolution after the user has changed text() to `text`. An edit of a conflict's lines
    /// resolves it, unless only white space has changed.
    [[nodiscard]] Resolution afterEdit(const QByteArray &text) const;

private:
    [[nodiscard]] QByteArray linesOf(const Conflict &conflict) const;

    Merge m_merge;
    QByteArray m_text;
    QList<Conflict> m_conflicts;
};

} // namespace etcdscope
