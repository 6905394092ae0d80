// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/language/querytree.h"

#include <QList>
#include <QString>

namespace etcdscope {

class Query;
enum class QueryVerdict;

/// A warning that the results of a search may differ from what the user expects.
struct QueryRemark
{
    enum class Kind {
        NotKnown,           ///< the fact `subject`, such as @ttl, is unknown for at least one key
        NumbersNotCompared, ///< `<` or `>` skipped numeric fields, because `literal` is not a number
        TextsNotCompared,   ///< `<` or `>` skipped text fields, because `literal` is a number
        Thousandths,        ///< "5m" was read as 0.005
        NotChecked,         ///< @problem skipped the key that `literal` names; at most five are kept
        UnknownCharset,     ///< a value was skipped, because it is text in an unknown character set
    };

    Kind kind = Kind::NotKnown;
    QuerySubject subject = {};
    QString literal = {};

    friend bool operator==(const QueryRemark &, const QueryRemark &) = default;
};

/// The counts and samples of a search. Every searched key is counted in `searched`, and in at most one of the
/// other counts.
struct QueryTally
{
    qint64 searched = 0;
    qint64 matches = 0;
    qint64 encrypted = 0;
    qint64 undecodable = 0;   ///< damaged in their format, or beyond a limit of decoding
    qint64 tooCostly = 0;     ///< a regex took too long
    qint64 unchecked = 0;     ///< beyond a limit of the validator
    qint64 templates = 0;     ///< templates, which the validator cannot check
    qint64 appsUnread = 0;    ///< keys whose @problem depends on other keys that were not read
    qint64 lackingFacts = 0;  ///< keys whose value or needed metadata is unknown
    qint64 withoutFields = 0; ///< non-matching values without any fields, if the query names a field

    /// For each of Query::subjects(): whether any value has it (always true for a fact). Empty at first.
    QList<bool> isPresent = {};
    QList<QueryRemark> remarks = {}; ///< without duplicates
    FieldCatalog seen = {};          ///< a sample of the searched values
    FieldCatalog found = {};         ///< a sample of the matching values

    void count(QueryVerdict verdict);
    void addRemark(const QueryRemark &remark);
    void merge(const QueryTally &other);
    [[nodiscard]] qint64 skipped() const
    {
        return encrypted + undecodable + tooCostly + unchecked + templates + appsUnread + lackingFacts;
    }
    [[nodiscard]] QList<QuerySubject> missingFields(const Query &query) const;
};

} // namespace etcdscope
