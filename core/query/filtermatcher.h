// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/preferences/formatrules.h"
#include "core/query/fieldcatalog.h"
#include "core/query/query.h"
#include "core/query/querymatcher.h"
#include "core/query/querytally.h"
#include "core/query/querytext.h"

#include <atomic>
#include <memory>
#include <optional>

namespace etcdscope {

struct DecodedValue;

/// One row of a list, judged by both readings of its filter.
struct FilterVerdict
{
    QueryVerdict byQuery = QueryVerdict::No;
    QueryVerdict byText = QueryVerdict::No; ///< No unless Query::couldBeText()
};

/// What the filter of a table or of a list of events has found. It decides which reading is shown.
struct FilterOutcome
{
    Query query = {};
    QueryTally byQuery = {};
    QueryTally byText = {}; ///< only its counts

    void count(FilterVerdict verdict);
    /// Takes the fields, remarks and samples of FilterMatcher::takeTally(), but not its counts: a row can be
    /// judged several times.
    void noteFields(const QueryTally &tally);
    /// The same outcome with its fields, for counting anew.
    [[nodiscard]] FilterOutcome withoutCounts() const;

    /// Whether the query could be text, and cannot work as a condition: it has a mistake, or no value has
    /// any of its fields.
    [[nodiscard]] bool triesText() const;
    /// Whether the matches of the text are shown. Without any, the condition's missing field says more.
    [[nodiscard]] bool showsText() const { return byText.matches > 0 && triesText(); }
    /// The query that finds what is shown.
    [[nodiscard]] Query shownQuery() const;
};

/// Judges rows by a query, and also by its plain text if it could be one. Use it on one worker at a time.
class FilterMatcher final
{
    Q_DISABLE_COPY_MOVE(FilterMatcher)

public:
    /// See QueryMatcher.
    FilterMatcher(const Query &query, const FormatRules &rules,
                  const std::shared_ptr<std::atomic<bool>> &isCancelled);
    ~FilterMatcher();

    [[nodiscard]] FilterVerdict match(const QueriedKey &key);
    /// For a folder. It matches only if its name decides that, and is never left open.
    [[nodiscard]] FilterVerdict matchFolder(const QueriedKey &folder);
    [[nodiscard]] QueryTally takeTally() { return m_query.takeTally(); }

private:
    QueryMatcher m_query;
    std::optional<QueryMatcher> m_text;
};

/// Returns `text` so that it is searched as plain text.
[[nodiscard]] QueryText asPlainText(QueryText text);
/// Adds a value with masks for the data of a Secret, whatever format it was read in. Call it on a worker.
void addCoveredValue(FieldCatalog &catalog, const DecodedValue &value);

} // namespace etcdscope
