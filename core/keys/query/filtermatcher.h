// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/keys/query/fields/fieldcatalog.h"
#include "core/keys/query/language/querytext.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/query/querytally.h"
#include "core/values/preferences/formatrules.h"

#include <memory>
#include <optional>

namespace etcdscope {

struct DecodedValue;

/// Whether one row matches a filter, both with the filter read as a query and as plain text.
struct FilterVerdict
{
    QueryVerdict byQuery = QueryVerdict::No;
    QueryVerdict byText = QueryVerdict::No; ///< No unless Query::couldBeText()
};

/// The match counts of a list's filter, both as a query and as plain text. They decide which is shown.
struct FilterOutcome
{
    Query query = {};
    QueryTally byQuery = {};
    QueryTally byText = {}; ///< the filter as plain text; only the counts are filled in

    void count(FilterVerdict verdict);
    /// Merges everything from `tally` except its counts, because the matcher may have seen a row twice.
    void mergeTallyWithoutCounts(const QueryTally &tally);
    /// A copy with the counts reset to zero. It keeps the fields, remarks and samples.
    [[nodiscard]] FilterOutcome withoutCounts() const;

    /// Whether the query could be text, and cannot work as a condition: it has a mistake, or no value has
    /// any of its fields.
    [[nodiscard]] bool fallsBackToText() const;
    /// Whether the filter's matches as plain text are shown. If it has none, the query's problem is shown.
    [[nodiscard]] bool showsText() const { return byText.matches > 0 && fallsBackToText(); }
    /// The query whose matches are shown: `query`, or its plain-text form if showsText().
    [[nodiscard]] Query shownQuery() const;
};

/// Matches rows against a query, and also as plain text if Query::couldBeText(). Use one thread at a time.
class FilterMatcher final
{
    Q_DISABLE_COPY_MOVE(FilterMatcher)

public:
    FilterMatcher(const Query &query, const FormatRules &rules, const StopToken &stop);
    ~FilterMatcher();

    [[nodiscard]] FilterVerdict match(const QueriedKey &key);
    /// A folder has no value, so it matches only if its name is enough. The verdicts are always Yes or No.
    [[nodiscard]] FilterVerdict matchFolder(const QueriedKey &folder);
    [[nodiscard]] QueryTally takeTally() { return m_query.takeTally(); }

private:
    QueryMatcher m_query;
    std::optional<QueryMatcher> m_text;
};

[[nodiscard]] QueryText asPlainText(QueryText text);
/// Adds `value` to `catalog`. A Kubernetes Secret is masked first, in any format. Call it on a worker.
void addMaskedValue(FieldCatalog &catalog, const DecodedValue &value);

} // namespace etcdscope
