// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/filtermatcher.h"

#include "core/keys/query/fields/valuefields.h"
#include "core/values/content/datum.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/valueline.h"

#include <memory>
#include <optional>

namespace etcdscope {

namespace {

QueryTally onlyFieldsOf(const QueryTally &tally)
{
    QueryTally fields;
    fields.isPresent = tally.isPresent;
    fields.remarks = tally.remarks;
    fields.seen = tally.seen;
    return fields;
}

} // namespace

void FilterOutcome::count(FilterVerdict verdict)
{
    byQuery.count(verdict.byQuery);
    byText.count(verdict.byText);
}

void FilterOutcome::mergeTallyWithoutCounts(const QueryTally &tally)
{
    if (tally.searched > 0)
        byQuery.merge(onlyFieldsOf(tally));
}

FilterOutcome FilterOutcome::withoutCounts() const
{
    return {.query = query, .byQuery = onlyFieldsOf(byQuery)};
}

bool FilterOutcome::fallsBackToText() const
{
    if (!query.couldBeText())
        return false;
    return query.kind() == Query::Kind::Mistaken ||
           (!query.subjects().isEmpty() && !byQuery.isPresent.contains(true));
}

Query FilterOutcome::shownQuery() const
{
    return showsText() ? Query(asPlainText(query.text())) : query;
}

FilterMatcher::FilterMatcher(const Query &query, const FormatRules &rules, const StopToken &stop)
    : m_query(query, rules, stop)
{
    if (query.couldBeText())
        m_text.emplace(Query(asPlainText(query.text())), rules, stop);
}

FilterMatcher::~FilterMatcher() = default;

FilterVerdict FilterMatcher::match(const QueriedKey &key)
{
    return {m_query.match(key), m_text ? m_text->matchUncounted(key) : QueryVerdict::No};
}

FilterVerdict FilterMatcher::matchFolder(const QueriedKey &folder)
{
    const auto judge = [&folder](QueryMatcher &matcher) {
        return matcher.matchUncounted(folder) == QueryVerdict::Yes ? QueryVerdict::Yes : QueryVerdict::No;
    };
    return {judge(m_query), m_text ? judge(*m_text) : QueryVerdict::No};
}

QueryText asPlainText(QueryText text)
{
    text.isLiteral = true;
    return text;
}

void addMaskedValue(FieldCatalog &catalog, const DecodedValue &value)
{
    if (value.error || value.layers.isEmpty())
        return;
    const std::optional<Datum> secret = maskedSecret(value.layers.last(), {}, lineLimits());
    const std::optional<DecodedValue> expanded =
        secret ? std::nullopt : expandedFields(value, true, lineLimits());
    catalog.add(secret ? *secret : expanded ? expanded->datum : value.datum, value.encoding);
}

} // namespace etcdscope
