// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/keys/query/leasedeadlines.h"
#include "core/keys/query/matcherpool.h"
#include "core/transfer/keysource.h"
#include "core/values/preferences/formatrules.h"

#include <QCoreApplication>
#include <QStringList>

namespace etcdscope {

/// Formats the lines of `find --fields`: a key and its cells, separated by tabs and escaped by printable().
class FindFields final
{
    Q_DECLARE_TR_FUNCTIONS(FindFields)

public:
    /// Parses comma-separated field names. The detail of an error is a sentence for the user.
    [[nodiscard]] static Result<QList<QuerySubject>> parseFieldNames(const QString &names);

    /// `leases` supplies the column @ttl. If it is null, the TTLs are unknown.
    FindFields(const QList<QuerySubject> &columns, FormatRules rules, Leases *leases);

    /// Formats one line for each key of the batch, on a worker. Only one call may run at a time.
    [[nodiscard]] Call<QByteArray> linesOf(const SharedPart &part);
    /// Notes to print at the end, about fields that no key has, and about unknown and masked cells.
    [[nodiscard]] QStringList remarks() const;

private:
    struct Counts
    {
        QList<QuerySubject> absent; // fields that no value has had so far
        bool hasKnownField = false;
        int unknown = 0;
        int masked = 0;
    };

    const QList<QuerySubject> m_columns;
    const FormatRules m_rules;
    const std::shared_ptr<Counts> m_counts;
    LeaseDeadlines m_deadlines;
    MatcherPool m_pool;
};

} // namespace etcdscope
