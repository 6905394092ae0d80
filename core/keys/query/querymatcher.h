// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/keys/index/byterange.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querytally.h"
#include "core/store/entry.h"
#include "core/values/preferences/formatrules.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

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
    std::optional<qint64> secondsLeft = {}; ///< `never` = the key does not expire
    const DecodedValue *decoded = nullptr;  ///< optional: `value` as the caller has already decoded it
    QString shownName = {};   ///< unless null, plain text is searched in this name instead of `key`
    bool isValueLost = false; ///< the value is gone, as after a deletion, so @name etc. come from the key

    /// The value is unknown if it was truncated or deleted. `secondsLeft` is unknown for a key with a lease.
    /// A version or revision of 0 becomes unknown.
    [[nodiscard]] static QueriedKey of(const EntryBatch &batch, qsizetype i);
    [[nodiscard]] static QueriedKey of(const Entry &entry);
};

enum class QueryVerdict {
    No,
    Yes,
    // All further verdicts mean "unknown", and give the reason.
    LacksFact, ///< the query needs metadata or a value that the QueriedKey lacks
    Encrypted,
    Undecodable,
    TooCostly,
    // These occur only for @problem.
    NotChecked, ///< the value is beyond a limit of the validator
    Template,   ///< the value is a template, so a syntax error may come from a placeholder
    AppUnread,  ///< the result depends on other keys of an app definition that were not read
};

/// A field or a fact of one key, for a column or a group.
struct QueryCell
{
    static constexpr qsizetype mostBytes = 200;

    /// UTF-8, with secrets masked. List elements are joined by ", ". Numeric facts have no unit, and a lease
    /// is hexadecimal. std::nullopt = the key lacks the field, or `obstacle` is set.
    std::optional<QByteArray> text = {};
    bool isNumber = false;
    /// Why `text` is unknown: LacksFact, Encrypted or Undecodable. Not set for a field that is just missing.
    std::optional<QueryVerdict> obstacle = {};
    /// `text` for display, with quotes and marked whitespace (visibletext.h). Empty = the same as `text`.
    QByteArray shown = {};
};

/// A line of a value as it is shown, with masks for secrets.
struct MatchingLine
{
    qsizetype number = 0; ///< the line number, from 1
    QByteArray text = {}; ///< a long line is cut around its first highlight
    std::vector<ByteRange> marks = {};
};

/// Matches keys against a query. Use each object on one thread at a time. A regex has a time limit per key.
class QueryMatcher final
{
    Q_DISABLE_COPY_MOVE(QueryMatcher)

public:
    /// Once `stop` is set, a call ends soon, and its result is useless.
    QueryMatcher(const Query &query, FormatRules rules, StopToken stop = {});
    ~QueryMatcher();

    /// From now on, a Plain query is searched in values only, whatever QueryText::inValues says.
    void ignoreNames();

    /// Also counts the key for takeTally(). If the key has a value, call it on a worker.
    [[nodiscard]] QueryVerdict match(const QueriedKey &key);
    /// Like match(), but leaves the tally alone. Use it to check a key's metadata before reading its value.
    [[nodiscard]] QueryVerdict matchUncounted(const QueriedKey &key);
    /// Adds a remark to the tally for each fact that the query needs and `key` lacks. Call it if you count a
    /// LacksFact from matchUncounted() yourself.
    void addUnknownFactRemarks(const QueriedKey &key);
    /// Returns the tally since the last call, and resets it. Later tallies sample fewer values.
    [[nodiscard]] QueryTally takeTally();

    /// One for each of `columns`, which need not be in the query.
    [[nodiscard]] std::vector<QueryCell> cells(const QueriedKey &key, const QList<QuerySubject> &columns);
    /// The lines that make the key match, and those of their parent fields. If none do, the first lines.
    [[nodiscard]] std::vector<MatchingLine> matchingLines(const QueriedKey &key, qsizetype most = 200);
    /// For plain text: one line of the value around its first match; empty if only the name matches.
    [[nodiscard]] MatchingLine excerpt(const QueriedKey &key);

private:
    class Private;

    std::unique_ptr<Private> d;
};

} // namespace etcdscope
