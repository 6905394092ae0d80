// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/ignore/ruledvalue.h"

#include <array>
#include <optional>
#include <vector>

namespace etcdscope {

/// Why a key of a comparison cannot be staged.
struct PromotionRefusal
{
    enum class Cause {
        NeedsValue, ///< the target lacks the ignored fields that `detail` names, if they have names
        CannotKeep, ///< the target's ignored field `detail` (may be empty) cannot be inserted into the source
        Unreadable, ///< a value may have ignored parts that cannot be found
        AmbiguousWord,   ///< it is unclear whether the word `detail` should be replaced
        UnknownName,     ///< the key may exist on the other side under a name with the paired words
        Unverified,      ///< the new value cannot be encoded, or fails the check after encoding
        HasIgnoredParts, ///< deleting the key would lose its ignored fields or secrets
        MayBeLost,       ///< the key is not deleted, because a damaged database may have lost it
        Unfit,           ///< one side cannot store the name or the value
        LeaseEnded,
    };

    Cause cause = Cause::Unverified;
    QByteArray detail = {};
};

/// What an ignore rule has done in one line of a PromotedValue: replaced a word, or kept the target's value.
struct PromotionNote
{
    qsizetype line = 0; ///< from 0
    /// The source's word that was replaced. For a kept value, the source's number or boolean, if it has one.
    QByteArray inSource = {};
    QByteArray targetWord = {}; ///< the new word; empty if the line keeps an ignored part of the target
};

/// The value that the target of a comparison gets under the ignore rules.
struct PromotedValue
{
    /// If `refusal` is set, this is at most a draft that the user can complete. Ignored parts that the target
    /// lacks are empty in that draft.
    std::optional<QByteArray> value = {};
    std::optional<PromotionRefusal> refusal = {};
    std::vector<PromotionNote> notes = {};
    /// The text of `value` up to its first empty part, where the editor puts the cursor.
    std::optional<QByteArray> beforeGap = {};
};

/// The values of one key on both sides of a comparison. Use it on a worker.
struct RuledSides
{
    const IgnoreRules &rules;
    std::array<Encoding, 2> encodings;
    std::array<RuledValue, 2> values = {};

    /// Parses `value` with the encoding of `side`.
    [[nodiscard]] RuledValue read(size_t side, const QByteArray &value) const;
    [[nodiscard]] std::array<QByteArray, 2> outlines() const;
    /// Whether the two sides differ in their secrets (`secrets` is true) or in their ignored fields (false).
    [[nodiscard]] bool differIn(bool secrets) const;
    /// Returns the value to write to the side `to`. That is the other side's value, but with the paired words
    /// and the ignored parts of `to`. The result is parsed again and verified.
    [[nodiscard]] PromotedValue promote(size_t to) const;
    /// Returns a refusal that names the ignored parts which are empty or missing in `edit`, the user's value
    /// for the side `to`. Returns std::nullopt if there are none, or if `edit` cannot be parsed.
    [[nodiscard]] std::optional<PromotionRefusal> unfilledParts(size_t to, const QByteArray &edit) const;
};

} // namespace etcdscope
