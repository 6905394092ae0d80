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
        NeedsValue,    ///< the target has no value for the ignored parts `detail`, which may be empty
        CannotKeep,    ///< the source has no place for the target's ignored part `detail`, which may be empty
        Unreadable,    ///< a value may have ignored parts that cannot be found
        AmbiguousWord, ///< `detail` is the word
        UnknownName,   ///< the key's counterpart under other words was not compared, or is not certain
        Unverified,    ///< the value cannot be written, or would not be what was intended
        HasIgnoredParts, ///< a deletion would lose them
        MayBeLost,       ///< a salvaged side may just have lost the key
        Unfit,           ///< one side cannot store the name or the value
        LeaseEnded,
    };

    Cause cause = Cause::Unverified;
    QByteArray detail = {};
};

/// What an ignore rule has done in a line of a promoted value.
struct PromotionNote
{
    qsizetype line = 0;         ///< from 0
    QByteArray inSource = {};   ///< the replaced word; or the number or boolean that was not copied, if any
    QByteArray targetWord = {}; ///< empty = the line keeps an ignored part of the target
};

/// The value that the target of a comparison gets under the ignore rules.
struct PromotedValue
{
    /// With a refusal, this is a start for an edit, if there is one. Ignored parts that the target lacks are
    /// empty in it.
    std::optional<QByteArray> value = {};
    std::optional<PromotionRefusal> refusal = {};
    std::vector<PromotionNote> notes = {};
    std::optional<QByteArray> beforeGap = {}; ///< the text of `value` up to its first empty part
};

/// The values of one key on both sides of a comparison. Use it on a worker.
struct RuledSides
{
    const IgnoreRules &rules;
    std::array<Encoding, 2> encodings;
    std::array<RuledValue, 2> values = {};

    /// Reads a value as one of this side.
    [[nodiscard]] RuledValue read(size_t side, const QByteArray &value) const;
    [[nodiscard]] std::array<QByteArray, 2> outlines() const;
    /// Whether a part of this kind has other bytes on the other side, or is missing there.
    [[nodiscard]] bool differIn(bool secrets) const;
    /// Returns the other side's value with the words and the ignored parts of the side `to`. The result is
    /// read back and checked.
    [[nodiscard]] PromotedValue promote(size_t to) const;
    /// Names the ignored parts that `edit`, a value for the side `to`, leaves empty or lacks. Empty if there
    /// are none, or if `edit` cannot be parsed.
    [[nodiscard]] std::optional<PromotionRefusal> unfilledParts(size_t to, const QByteArray &edit) const;
};

} // namespace etcdscope
