// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/querymatcher.h"

#include "core/base/printable.h"
#include "core/base/steadytime.h"
#include "core/keys/query/fields/catalogsampler.h"
#include "core/keys/query/fields/fieldfinder.h"
#include "core/keys/query/language/querycondition.h"
#include "core/keys/query/matchinglines.h"
#include "core/keys/query/plaintextsearch.h"
#include "core/keys/query/queriedvalue.h"
#include "core/keys/query/querycells.h"
#include "core/keys/query/verdictlogic.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

std::optional<qint64> knownUnlessZero(qint64 number)
{
    return number == 0 ? std::nullopt : std::optional(number);
}

std::optional<qint64> neverWithout(KeyLease lease)
{
    return lease == 0 ? std::optional(QueriedKey::never) : std::nullopt;
}

/// Whether the metadata `fact` of the key is unknown. Always false for facts that come from the value.
bool lacksFact(const QueriedKey &key, QuerySubject::Kind fact)
{
    using enum QuerySubject::Kind;
    return (fact == Version && !key.version) || (fact == Created && !key.created) ||
           (fact == Modified && !key.modified) || (fact == Lease && !key.lease.isKnown()) ||
           (fact == TimeToLive && !key.secondsLeft);
}

} // namespace

QueriedKey QueriedKey::of(const EntryBatch &batch, qsizetype i)
{
    const EntryBatch::Item &item = batch.at(i);
    if (item.isDelete)
        return {.key = batch.key(i), .modified = knownUnlessZero(item.modRevision), .isValueLost = true};
    return {.key = batch.key(i),
            .value = item.cutBytes == 0 ? std::optional(batch.value(i)) : std::nullopt,
            .version = knownUnlessZero(item.version),
            .created = knownUnlessZero(item.createRevision),
            .modified = knownUnlessZero(item.modRevision),
            .lease = item.lease,
            .secondsLeft = item.expires == 0
                               ? neverWithout(item.lease)
                               : std::max<qint64>(0, (item.expires - steadyNow() + 999) / 1'000)};
}

QueriedKey QueriedKey::of(const Entry &entry)
{
    return {.key = entry.key,
            .value = QByteArrayView(entry.value),
            .version = knownUnlessZero(entry.version),
            .created = knownUnlessZero(entry.createRevision),
            .modified = knownUnlessZero(entry.modRevision),
            .lease = entry.lease,
            .secondsLeft = entry.timeToLive ? entry.timeToLive : neverWithout(entry.lease)};
}

class QueryMatcher::Private
{
public:
    Private(Query given, FormatRules rules, StopToken stop)
        : query(std::move(given))
        , budget(stop)
        , value(std::move(rules), std::move(stop))
        , searchesValues(query.text().inValues)
        , namesFields(query.uses(QuerySubject::Kind::Field))
    {
        if (query.kind() == Query::Kind::Plain)
            plain.emplace(query.text().pattern, budget);
        else if (query.kind() == Query::Kind::Condition)
            condition.emplace(query.root(), query.text().pattern.matchCase, budget);
    }

    void beginKey(const QueriedKey &key)
    {
        budget.restart();
        value.reset(key);
    }

    QueryVerdict evaluateQuery()
    {
        if (condition)
            return condition->evaluate(value);
        if (!plain)
            return verdictIf(query.kind() == Query::Kind::Empty);
        const QueryVerdict name = searchesNames ? plain->inName(value.key()) : QueryVerdict::No;
        return name == QueryVerdict::Yes || !searchesValues ? name
                                                            : eitherVerdict(name, plain->inValue(value));
    }

    void countVerdict(QueryVerdict verdict)
    {
        tally.count(verdict);
        if (verdict == QueryVerdict::LacksFact)
            addUnknownFactRemarks(value.key());
        if (verdict == QueryVerdict::NotChecked)
            tally.addRemark(
                {QueryRemark::Kind::NotChecked, {QuerySubject::Kind::Problem}, printable(value.key().key)});
        if (verdict == QueryVerdict::Undecodable && value.needsCharset())
            tally.addRemark({QueryRemark::Kind::UnknownCharset});
        if (verdict == QueryVerdict::No && namesFields && value.isParsed())
            tally.withoutFields += int(!value.whyFieldsUnreadable() && !value.fields()[0].hasItems());
    }

    void addUnknownFactRemarks(const QueriedKey &key)
    {
        for (const QuerySubject &subject : query.subjects()) {
            if (lacksFact(key, subject.kind))
                tally.addRemark({QueryRemark::Kind::NotKnown, subject});
        }
        const bool lacksValue = !key.value && key.decoded == nullptr;
        if (lacksValue && (query.needsValues() || (plain && searchesValues)))
            tally.addRemark({QueryRemark::Kind::NotKnown, {QuerySubject::Kind::Value}});
    }

    /// Records which of the query's fields occur in any value. Matching skips fields, because `and` and `or`
    /// short-circuit, so each field is looked up here until it is found once.
    void updatePresentFields()
    {
        const QList<QuerySubject> &subjects = query.subjects();
        const bool areAllFound = !tally.isPresent.isEmpty() && absent.empty();
        if (areAllFound || subjects.isEmpty() || (namesFields && value.whyFieldsUnreadable()))
            return;
        if (tally.isPresent.isEmpty()) {
            for (const QuerySubject &subject : subjects) {
                if (subject.kind == QuerySubject::Kind::Field)
                    absent.emplace_back(tally.isPresent.size(), FieldFinder(subject.path));
                tally.isPresent += subject.kind != QuerySubject::Kind::Field;
            }
        }
        bool hasNews = false;
        for (auto &[index, finder] : absent) {
            if (!finder.find(value.fields(), false).empty() || finder.metUnresolvedYamlAlias())
                tally.isPresent[index] = hasNews = true;
        }
        if (hasNews)
            std::erase_if(absent, [this](const auto &one) { return tally.isPresent.at(one.first); });
        hasNewField = hasNews;
    }

    void sampleValue(bool isMatch)
    {
        const bool isSeen = seen.shouldSample(value) || hasNewField;
        const bool isFound = isMatch && found.shouldSample(value);
        if ((!isSeen && !isFound) || value.whyUnreadable())
            return;
        std::optional<FieldTree> masked;
        const std::optional<Datum> secret =
            value.fields()[0].hasItems() ? value.secretWithMasks() : std::nullopt;
        if (secret)
            masked.emplace().read(*secret);
        if (isSeen)
            tally.seen.add(masked ? *masked : value.fields(), value.chosenEncoding());
        if (isFound)
            tally.found.add(masked ? *masked : value.fields(), value.chosenEncoding());
    }

    const Query query;
    MatchBudget budget;
    QueriedValue value;
    std::optional<PlainTextSearch> plain;
    std::optional<QueryCondition> condition;
    bool searchesNames = true;
    bool searchesValues;
    const bool namesFields;

    QueryTally tally;
    std::vector<std::pair<qsizetype, FieldFinder>> absent; // unseen fields, by index in tally.isPresent
    bool hasNewField = false;
    CatalogSampler seen{24};
    CatalogSampler found{48};
};

QueryMatcher::QueryMatcher(const Query &query, FormatRules rules, StopToken stop)
    : d(std::make_unique<Private>(query, std::move(rules), std::move(stop)))
{
}

QueryMatcher::~QueryMatcher() = default;

void QueryMatcher::ignoreNames()
{
    d->searchesNames = false;
    d->searchesValues = true;
}

QueryVerdict QueryMatcher::match(const QueriedKey &key)
{
    const QueryVerdict verdict = matchUncounted(key);
    d->countVerdict(verdict);
    if (d->value.isKnown()) {
        d->hasNewField = false;
        d->updatePresentFields();
        d->sampleValue(verdict == QueryVerdict::Yes);
    }
    return verdict;
}

QueryVerdict QueryMatcher::matchUncounted(const QueriedKey &key)
{
    d->beginKey(key);
    return d->evaluateQuery();
}

void QueryMatcher::addUnknownFactRemarks(const QueriedKey &key)
{
    d->addUnknownFactRemarks(key);
}

QueryTally QueryMatcher::takeTally()
{
    if (d->condition)
        d->condition->moveRemarksTo(d->tally);
    d->absent.clear();
    return std::exchange(d->tally, {});
}

std::vector<QueryCell> QueryMatcher::cells(const QueriedKey &key, const QList<QuerySubject> &columns)
{
    d->beginKey(key);
    return cellsOfKey(d->value, columns);
}

std::vector<MatchingLine> QueryMatcher::matchingLines(const QueriedKey &key, qsizetype most)
{
    d->beginKey(key);
    if (!d->value.isKnown())
        return {};
    std::vector<QueryCondition *> reasons;
    if (d->condition)
        d->condition->collectReasons(d->value, QueryVerdict::Yes, reasons);
    d->budget.restart();
    return etcdscope::matchingLines(d->value, d->plain && d->searchesValues ? &*d->plain : nullptr, reasons,
                                    most);
}

MatchingLine QueryMatcher::excerpt(const QueriedKey &key)
{
    d->beginKey(key);
    if (!d->plain || !d->searchesValues || d->plain->inValue(d->value) != QueryVerdict::Yes)
        return {};
    d->budget.restart();
    return matchingExcerpt(d->value, *d->plain);
}

} // namespace etcdscope
