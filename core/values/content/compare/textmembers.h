// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/merge.h"
#include "core/values/content/datum.h"
#include "core/values/content/encoding.h"

#include <array>

namespace etcdscope {

/// The three texts of a merge, parsed as JSON, YAML, TOML, XML, INI, properties or .env. It checks a merge of
/// their lines against the merge of their members. May be used on any thread.
class TextMembers final
{
public:
    using Texts = std::array<QByteArray, 3>; ///< base, mine, theirs

    /// Returns std::nullopt unless all texts are valid in one format. `encoding` and the contents suggest it.
    [[nodiscard]] static std::optional<TextMembers> parse(const Texts &texts, const Encoding &encoding);

    [[nodiscard]] TextSyntax syntax() const { return m_syntax; }
    [[nodiscard]] const Texts &texts() const { return m_texts; }
    /// The offsets in a tree refer to the text with the same index.
    [[nodiscard]] const std::array<Datum, 3> &trees() const { return m_trees; }

    /// Whether the result of `merge` is valid and has the members of mergeDatum(), in any order. A merge with
    /// conflicts agrees if accepting all of mine, or all of theirs, loses and adds nothing outside of them.
    [[nodiscard]] bool agreesWith(const Merge &merge) const;

private:
    TextMembers(TextSyntax syntax, Texts texts, std::array<Datum, 3> trees);

    TextSyntax m_syntax;
    Texts m_texts;
    std::array<Datum, 3> m_trees;
    std::array<Datum, 3> m_sortedTrees;
};

} // namespace etcdscope
