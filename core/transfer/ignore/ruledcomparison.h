// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/ignore/ignorerules.h"
#include "core/transfer/survey.h"

#include <QHash>
#include <QStringList>

#include <array>
#include <atomic>
#include <map>
#include <optional>
#include <set>

namespace etcdscope {

/// Why a difference cannot be promoted without touching something that is ignored.
struct PromotionRefusal
{
    enum class Cause {
        UnmatchedField,  ///< only one side has the field `detail`, or its place there is not certain
        UnmatchedSecret, ///< the same for a secret; `detail` may be empty
        Unreadable,
        AmbiguousWord, ///< `detail` is the word
        UnknownName,   ///< the key's counterpart under other words was not compared, or is not certain
        Unverified,    ///< the value cannot be written, or would not be what was intended
    };

    Cause cause = Cause::Unverified;
    QByteArray detail = {};
    QByteArray key = {};
};

/// The rows of a Survey under IgnoreRules. The side 0 is the survey's source. It never changes once it is
/// made. Unless the rules are empty, make it and call promote() on a worker.
class RuledComparison final
{
public:
    struct Input
    {
        QList<SharedPair> rows = {};
        IgnoreRules rules = {};
        std::array<QByteArray, 2> prefixes = {};
        std::array<FormatRules, 2> formats = {};
        bool hasAllKeys = true; ///< no query, selection or limit has kept a differing key out of `rows`
        bool comparesExpiry = true;
    };
    struct Counts
    {
        qint64 hidden = 0; ///< keys that differ, and have no row; counterparts count once
        // Keys with an ignored difference of each kind, whether or not they have a row.
        qint64 byPattern = 0;
        qint64 inFields = 0;
        qint64 inSecrets = 0;
        qint64 inWords = 0;
        // What to add to the counts of the survey.
        qint64 different = 0;
        std::array<qint64, 2> only = {};
    };
    struct Promotion
    {
        QList<SharedPair> rows = {}; ///< for changesOfComparison(), with the names and values to write
        QList<PromotionRefusal> refusals = {};
    };

    /// The result is useless once `isCancelled` is true.
    explicit RuledComparison(Input input, const std::atomic<bool> &isCancelled = false);

    /// What still differs, with the real values. Keys whose names differ only in paired words share a row.
    [[nodiscard]] const QList<SharedPair> &rows() const { return m_rows; }
    [[nodiscard]] const Counts &counts() const { return m_counts; }
    /// The key patterns, fields and word pairs that match nothing in any row of the input, as they are
    /// written.
    [[nodiscard]] QStringList unmatchedRules() const;
    /// The texts to show for a row, with marks in place of what is ignored. Null = its real values.
    [[nodiscard]] const std::array<QByteArray, 2> *outlinesOf(const KeyPair &row) const;
    /// Prepares some of rows() for the side `to`. Each value is read back and checked.
    [[nodiscard]] Promotion promote(const QList<SharedPair> &rows, size_t to, bool deletes) const;

private:
    struct Sides;

    [[nodiscard]] QByteArray nameOf(const KeyPair &row) const;
    [[nodiscard]] Encoding encodingOf(size_t side, const std::array<QByteArray, 2> &keys) const;
    [[nodiscard]] Sides sidesOf(const KeyPair &row) const;
    [[nodiscard]] SharedPair renamed(const SharedPair &row, const QHash<QByteArray, SharedPair> &byName);
    [[nodiscard]] bool isIgnored(const KeyPair &row);
    [[nodiscard]] std::optional<PromotionRefusal> rewrite(KeyPair &row, size_t to) const;

    Input m_input;
    QList<SharedPair> m_rows;
    Counts m_counts;
    std::map<const KeyPair *, std::array<QByteArray, 2>> m_outlines;
    std::set<const KeyPair *> m_uncertainNames;
    FormatRules m_unmatchedPatterns;
    QList<FieldPath> m_unmatchedFields;
};

} // namespace etcdscope
