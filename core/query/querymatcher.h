// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/byterange.h"
#include "core/preferences/formatrules.h"
#include "core/query/query.h"
#include "core/query/querytally.h"
#include "core/store/entry.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

#include <atomic>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

struct DecodedValue;

/// What is known of one key; std::nullopt = not known. It borrows its bytes.
struct QueriedKey
{
    static constexpr qint64 never = -1;

    QByteArrayView key = {};
    std::optional<QByteArrayView> value = {};
    std::optional<qint64> version = {};
    std::optional<qint64> created = {};
    std::optional<qint64> modified = {};
    KeyLease lease = KeyLease::unknown();
    std::optional<qint64> secondsLeft = {}; ///< or `never`
    const DecodedValue *decoded = nullptr;  ///< of `value`, if the caller has decoded it with its tree
    QString shownName = {};   ///< plain text is searched in it instead of `key`, if it is not null
    bool isValueLost = false; ///< `value` can no longer be read, so the name has to tell which object it was

    /// With its value, unless that is cut or deleted. `secondsLeft` is known unless the key has a lease. A
    /// version or a revision of 0 is not known.
    [[nodiscard]] static QueriedKey of(const EntryBatch &batch, qsizetype i);
    [[nodiscard]] static QueriedKey of(const Entry &entry);
};

enum class QueryVerdict {
    No,
    Yes,
    // It depends on something that cannot be had.
    LacksFact, ///< what the QueriedKey leaves out
    Encrypted,
    Undecodable,
    TooCostly,
    // Of @problem.
    NotChecked, ///< the value is beyond a limit of the validator
    Template,   ///< its syntax error may come from a placeholder
    AppUnread,  ///< it depends on keys of an app that were not read
};

/// A field or a fact of one key, for a column or a group.
struct QueryCell
{
    static constexpr qsizetype mostBytes = 200;

    /// UTF-8, with masks for secrets. Elements of a list are joined by ", ". Facts are bare
    /// numbers, and a lease is hexadecimal. std::nullopt = the key lacks it, or it is not known.
    std::optional<QByteArray> text = {};
    bool isNumber = false;
    /// Why `text` is not known: LacksFact, Encrypted or Undecodable. std::nullopt = it is known, or lacking.
    std::optional<QueryVerdict> obstacle = {};
    /// `text` with the quotes and marks of visibletext.h, for the screen. Empty = it needs none.
    QByteArray shown = {};
};

/// A line of a value as it is shown, with masks for secrets.
struct MatchingLine
{
    qsizetype number = 0; ///< from 1
    QByteArray text = {}; ///< a long line is cut around its first mark
    std::vector<ByteRange> marks = {};
};

/// Judges keys by a query. Use each object on one thread at a time. The time for a key is limited.
class QueryMatcher final
{
    Q_DISABLE_COPY_MOVE(QueryMatcher)

public:
    /// Once `isCancelled` is true, a call ends soon, and its result is useless.
    QueryMatcher(const Query &query, FormatRules rules, std::shared_ptr<std::atomic<bool>> isCancelled = {});
    ~QueryMatcher();

    /// From now on, a Plain query is searched in values only, whatever QueryText::inValues says.
    void ignoreNames();

    /// Counts the key in tally(). With a value, call it on a worker.
    [[nodiscard]] QueryVerdict match(const QueriedKey &key);
    /// The same, but it counts nothing. For a first look without the value.
    [[nodiscard]] QueryVerdict peek(const QueriedKey &key);
    /// Remarks in the tally what the query asks and `key` leaves out. For a caller that counts a LacksFact of
    /// peek() by itself.
    void noteUnknown(const QueriedKey &key);
    /// Returns what was counted since the last call. The samples get thinner over the life of the matcher.
    [[nodiscard]] QueryTally takeTally();

    /// One for each of `columns`, which need not be in the query.
    [[nodiscard]] std::vector<QueryCell> cells(const QueriedKey &key, const QList<QuerySubject> &columns);
    /// The lines that make the key match, and those that lead to them. The first lines if no line does.
    [[nodiscard]] std::vector<MatchingLine> lines(const QueriedKey &key, qsizetype most = 200);
    /// For plain text: one line of the value around its first match; empty if only the name matches.
    [[nodiscard]] MatchingLine excerpt(const QueriedKey &key);

private:
    class Private;

    std::unique_ptr<Private> d;
};

} // namespace etcdscope
