// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/transfer/ignore/promotion.h"
#include "core/transfer/survey.h"

#include <QHash>
#include <QStringList>

#include <array>
#include <optional>
#include <set>
#include <vector>

namespace etcdscope {

/// A key of a comparison, and what staging it would do in the target.
struct ComparedKey
{
    enum class Kind { Different, OnlyInSource, OnlyInTarget, Same };
    static constexpr size_t kindCount = 4;

    Kind kind = Kind::Same;
    QByteArray name = {};          ///< the key's name in the target, without the prefix
    SharedPair pair = {};          ///< null if the sides are equal even without ignore rules
    const Entry *source = nullptr; ///< this and `target` point into `pair`; null if that side lacks the key
    const Entry *target = nullptr;
    SharedChange change = {}; ///< what to stage; null if the sides are equal or staging is refused
    PromotedValue promoted = {};
};

/// Applies IgnoreRules to the rows of a Survey, and prepares for each key the change that staging would make
/// in the target. Side 0 is the survey's source, and side 1 its destination. Construct it on a worker. It is
/// immutable afterwards.
class RuledComparison final
{
public:
    struct Input
    {
        QList<SharedPair> rows = {};
        IgnoreRules rules = {}; ///< in a word pair such as `stg=prod`, the second is the target's
        std::array<QByteArray, 2> prefixes = {};
        std::array<FormatRules, 2> formats = {};
        bool hasAllKeys = true; ///< false if a query, a selection or a limit has kept keys out of `rows`
        bool comparesExpiry = true;
        size_t target = 1;
        QByteArrayList sameNames = {};
        ValueOrigin origin = ValueOrigin::File;
        bool mayLackKeys = false; ///< one side is a damaged database, so no deletion is offered
    };
    struct Counts
    {
        /// The numbers to add to the survey's counts, by ComparedKey::Kind. They may be negative: for
        /// example, two keys that are matched through a word pair count as one.
        std::array<qint64, ComparedKey::kindCount> corrections = {};
        // How many keys have an ignored difference of each kind, even if they have other differences too.
        qint64 byPattern = 0;
        qint64 inFields = 0;
        qint64 inSecrets = 0;
        qint64 inWords = 0;
    };

    /// Setting `stop` ends the work early and leaves the object incomplete.
    explicit RuledComparison(Input input, const StopToken &stop = {});

    /// In natural name order. Names that differ only by WordPairs (`stg/db`, `prod/db`) are one key here.
    [[nodiscard]] const std::vector<ComparedKey> &keys() const { return m_keys; }
    [[nodiscard]] const Counts &counts() const { return m_counts; }
    /// The name of a key in the target, with its prefix.
    [[nodiscard]] QByteArray targetKey(const ComparedKey &key) const;
    /// Checks `value`, which the user has made by editing the draft of a refused key. The result holds
    /// `value`, and a refusal if an ignored field or secret is still empty. Call it on a worker.
    [[nodiscard]] PromotedValue checkEdit(const ComparedKey &key, const QByteArray &value) const;
    /// The key patterns, fields and word pairs that match nothing in any row, as the user wrote them.
    [[nodiscard]] QStringList unmatchedRules() const;

private:
    [[nodiscard]] QByteArray nameOf(const KeyPair &row) const;
    [[nodiscard]] ComparedKey::Kind kindOf(const KeyPair &row) const;
    [[nodiscard]] Encoding encodingOf(size_t side, const std::array<QByteArray, 2> &keys) const;
    [[nodiscard]] RuledSides sidesOf(const KeyPair &row) const;
    [[nodiscard]] SharedPair matchByPairedName(const SharedPair &row,
                                               const QHash<QByteArray, SharedPair> &byName);
    [[nodiscard]] ComparedKey applyRules(const SharedPair &row);
    [[nodiscard]] bool matchesPattern(const KeyPair &row);
    void markMatchedRules(const KeyPair &row, const RuledSides &sides);
    [[nodiscard]] bool differsOnlyInIgnoredParts(const KeyPair &row, const RuledSides &sides);
    [[nodiscard]] PromotedValue valueToCopyToTarget(const ComparedKey &key, const RuledSides &sides) const;
    void prepareChange(ComparedKey &key) const;

    Input m_input;
    std::vector<ComparedKey> m_keys;
    Counts m_counts;
    std::set<SharedPair> m_uncertainNames;
    FormatRules m_unmatchedPatterns;
    QList<FieldPath> m_unmatchedFields;
    std::vector<WordPairs::Pair> m_unmatchedWords; // as the user wrote them, with the sides not swapped
};

} // namespace etcdscope
