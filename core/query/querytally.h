// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/fieldcatalog.h"
#include "core/query/querytree.h"

#include <QList>
#include <QString>

namespace etcdscope {

class Query;
enum class QueryVerdict;

/// Something that a search has met, and that may make its results other than the user expects.
struct QueryRemark
{
    enum class Kind {
        NotKnown,           ///< the source does not know this fact of some key
        NumbersNotCompared, ///< `literal` is a text, and has no order with the numbers of `subject`
        TextsNotCompared,   ///< the reverse
        Thousandths,        ///< "5m" was read as 0.005
        NotChecked,         ///< `literal` is the printable name of such a key; only the first few are kept
        UnknownCharset,     ///< a value was skipped, because it is text in an unknown character set
    };

    Kind kind = Kind::NotKnown;
    QuerySubject subject = {};
    QString literal = {};

    friend bool operator==(const QueryRemark &, const QueryRemark &) = default;
};

/// What a search has looked at, and what it could not judge. Each key that was looked at is in `searched`,
/// and in at most one of the counts below it.
struct QueryTally
{
    qint64 searched = 0;
    qint64 matches = 0;
    qint64 encrypted = 0;
    qint64 undecodable = 0;   ///< damaged in their format, or beyond a limit of decoding
    qint64 tooCostly = 0;     ///< an expression took too long
    qint64 unchecked = 0;     ///< beyond a limit of the validator
    qint64 templates = 0;     ///< the validator has no verdict on them
    qint64 appsUnread = 0;    ///< see QueryVerdict::AppUnread
    qint64 lackingFacts = 0;  ///< the source does not know a fact or the value
    qint64 withoutFields = 0; ///< no match, and plain text or bytes, while the query names a field

    /// For each of Query::subjects(): whether any value has it; true for a fact. Empty until a value was
    /// read.
    QList<bool> isPresent = {};
    QList<QueryRemark> remarks = {}; ///< each once
    FieldCatalog seen = {};          ///< a sample of the searched values
    FieldCatalog found = {};         ///< a sample of the matching values

    /// Counts one key.
    void count(QueryVerdict verdict);
    void note(const QueryRemark &remark);
    void merge(const QueryTally &other);
    [[nodiscard]] qint64 skipped() const
    {
        return encrypted + undecodable + tooCostly + unchecked + templates + appsUnread + lackingFacts;
    }
    /// The fields of `query` that no searched value has.
    [[nodiscard]] QList<QuerySubject> missingFields(const Query &query) const;
};

} // namespace etcdscope
