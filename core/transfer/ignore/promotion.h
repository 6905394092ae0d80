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
        NeedsValue,    ///< the source has ignored fields or secrets (named in `detail`) that the target lacks
        CannotKeep,    ///< the target's ignored field `detail`, or a secret, cannot be kept in the new value
        Unreadable,    ///< a value may have ignored fields or secrets that cannot be located
        AmbiguousWord, ///< it is unclear whether the word `detail` should be translated by WordPairs
        UnknownName,   ///< the other side may have the key under a translated name (`stg` to `prod`)
        Unverified,    ///< the new value cannot be encoded, or fails the check after encoding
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
    /// What the source had here: the replaced word, or an ignored number or boolean. Otherwise empty.
    QByteArray inSource = {};
    QByteArray targetWord = {}; ///< the new word; empty if the line keeps the target's own value
};

/// The value that the target of a comparison gets under the ignore rules.
struct PromotedValue
{
    /// If `refusal` is set, this is at most a draft for the user to complete. Ignored fields and secrets that
    /// the target lacks are empty in that draft.
    std::optional<QByteArray> value = {};
    std::optional<PromotionRefusal> refusal = {};
    std::vector<PromotionNote> notes = {};
    /// The text of `value` up to the first field that the user must fill in. The editor's cursor goes there.
    std::optional<QByteArray> beforeGap = {};
};

/// The values of one key on both sides of a comparison. Use it on a worker.
struct RuledSides
{
    const IgnoreRules &rules;
    std::array<Encoding, 2> encodings;
    std::array<RuledValue, 2> values = {};

    [[nodiscard]] RuledValue parseValueOfSide(size_t side, const QByteArray &value) const;
    [[nodiscard]] std::array<QByteArray, 2> textsWithoutIgnoredParts() const;
    /// Whether the two sides differ in their secrets (`secrets` is true) or in their ignored fields (false).
    [[nodiscard]] bool differInSecretsOrIgnoredFields(bool secrets) const;
    /// Returns the value to write to the side `to`: the other side's value, with WordPairs translated (`stg`
    /// to `prod`), and with the ignored fields and secrets of `to` kept. The result is parsed and verified.
    [[nodiscard]] PromotedValue valueToCopyToSide(size_t to) const;
    /// Returns a refusal that names the ignored fields and secrets that are empty or missing in `edit`, the
    /// user's value for the side `to`. Returns std::nullopt if there are none, or `edit` cannot be parsed.
    [[nodiscard]] std::optional<PromotionRefusal> refusalForUnfilledParts(size_t to,
                                                                          const QByteArray &edit) const;
};

} // namespace etcdscope
