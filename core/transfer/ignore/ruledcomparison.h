// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/ignore/promotion.h"
#include "core/transfer/survey.h"

#include <QHash>
#include <QStringList>

#include <array>
#include <atomic>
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
    QByteArray name = {};          ///< in the target, without its prefix
    SharedPair pair = {};          ///< null if both sides are equal without any rule
    const Entry *source = nullptr; ///< both point into `pair`; null = that side lacks the key
    const Entry *target = nullptr;
    SharedChange change = {}; ///< null if the key is the Same or has a refusal
    PromotedValue promoted = {};
};

/// The keys of a Survey under IgnoreRules, prepared for staging on one side. The side 0 is the survey's
/// source. Make it on a worker. It never changes afterwards.
class RuledComparison final
{
public:
    struct Input
    {
        QList<SharedPair> rows = {};
        IgnoreRules rules = {}; ///< the second word of each pair is that of the target
        std::array<QByteArray, 2> prefixes = {};
        std::array<FormatRules, 2> formats = {};
        bool hasAllKeys = true; ///< no query, selection or limit has kept a differing key out of `rows`
        bool comparesExpiry = true;
        size_t target = 1;
        QByteArrayList sameNames = {};
        ValueOrigin origin = ValueOrigin::File;
        bool mayLackKeys = false; ///< a side is salvaged, so nothing is deleted
    };
    struct Counts
    {
        /// What to add to the counts of the survey, by ComparedKey::Kind. Counterparts count once.
        std::array<qint64, ComparedKey::kindCount> corrections = {};
        // Keys with an ignored difference of each kind, whether or not they have other differences.
        qint64 byPattern = 0;
        qint64 inFields = 0;
        qint64 inSecrets = 0;
        qint64 inWords = 0;
    };

    /// The result is useless once `isCancelled` is true.
    explicit RuledComparison(Input input, const std::atomic<bool> &isCancelled = false);

    /// In the natural order of their names. Keys whose names differ only in paired words are one key here.
    [[nodiscard]] const std::vector<ComparedKey> &keys() const { return m_keys; }
    [[nodiscard]] const Counts &counts() const { return m_counts; }
    /// The name of a key in the target, with its prefix.
    [[nodiscard]] QByteArray targetKey(const ComparedKey &key) const;
    /// Returns the user's own `value` for a key that has a refusal and a start for an edit. The result has a
    /// refusal if the key still needs a value. Call it on a worker.
    [[nodiscard]] PromotedValue checkEdit(const ComparedKey &key, const QByteArray &value) const;
    /// The key patterns, fields and word pairs that match nothing in any row of the input, as they are
    /// written.
    [[nodiscard]] QStringList unmatchedRules() const;

private:
    [[nodiscard]] QByteArray nameOf(const KeyPair &row) const;
    [[nodiscard]] ComparedKey::Kind kindOf(const KeyPair &row) const;
    [[nodiscard]] Encoding encodingOf(size_t side, const std::array<QByteArray, 2> &keys) const;
    [[nodiscard]] RuledSides sidesOf(const KeyPair &row) const;
    [[nodiscard]] SharedPair renamed(const SharedPair &row, const QHash<QByteArray, SharedPair> &byName);
    [[nodiscard]] ComparedKey applyRules(const SharedPair &row);
    [[nodiscard]] bool matchesPattern(const KeyPair &row);
    void markMatchedRules(const KeyPair &row, const RuledSides &sides);
    [[nodiscard]] bool differsOnlyInIgnoredParts(const KeyPair &row, const RuledSides &sides);
    [[nodiscard]] PromotedValue promote(const ComparedKey &key, const RuledSides &sides) const;
    void prepareChange(ComparedKey &key) const;

    Input m_input;
    std::vector<ComparedKey> m_keys;
    Counts m_counts;
    std::set<SharedPair> m_uncertainNames;
    FormatRules m_unmatchedPatterns;
    QList<FieldPath> m_unmatchedFields;
    std::vector<WordPairs::Pair> m_unmatchedWords; // as they are written
};

} // namespace etcdscope
