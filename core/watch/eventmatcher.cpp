// SPDX-License-Identifier: Apache-2.0
#include "core/watch/eventmatcher.h"

#include "core/query/querymatcher.h"
#include "core/query/verdictlogic.h"
#include "core/store/entry.h"
#include "core/values/coding.h"
#include "core/values/valuedecoder.h"

#include <QByteArray>
#include <QByteArrayView>

#include <atomic>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

namespace {

QueriedKey keyOfEvent(const WatchEvent &event, const WatchEvent::KeyFacts &facts)
{
    const auto known = [](qint64 number) { return number > 0 ? std::optional(number) : std::nullopt; };
    QueriedKey key{.key = event.key,
                   .version = known(facts.version),
                   .created = known(facts.created),
                   .modified = known(facts.modified),
                   .lease = facts.lease};
    if (facts.lease == 0 && !event.isOfV2)
        key.secondsLeft = QueriedKey::never;
    return key;
}

QueriedKey keyAfterEvent(const WatchEvent &event)
{
    // A recording has these two facts.
    QueriedKey key =
        keyOfEvent(event, {event.after.version, event.after.created, event.revision, event.lease});
    key.value = QByteArrayView(event.value);
    if (event.isOfV2)
        key.secondsLeft = event.timeToLive > 0 ? event.timeToLive : QueriedKey::never;
    return key;
}

QueriedKey keyBeforeEvent(const WatchEvent &event)
{
    WatchEvent::KeyFacts facts = event.before;
    if (event.isDeletion() && event.previous)
        facts.lease = event.lease;
    QueriedKey key = keyOfEvent(event, facts);
    if (event.previous)
        key.value = QByteArrayView(*event.previous);
    return key;
}

} // namespace

EventMatcher::EventMatcher(const Query &query, const EventRules &rules,
                           const std::shared_ptr<std::atomic<bool>> &isCancelled)
    : m_ofV3(query, rules.ofV3, isCancelled)
    , m_ofV2(query, rules.ofV2, isCancelled)
{
}

EventMatcher::~EventMatcher() = default;

FilterVerdict EventMatcher::match(const WatchEvent &event)
{
    FilterMatcher &matcher = event.isOfV2 ? m_ofV2 : m_ofV3;
    if (event.isDirectory)
        return matcher.matchFolder({.key = event.key});
    const FilterVerdict after = event.isDeletion() ? FilterVerdict() : matcher.match(keyAfterEvent(event));
    if (event.kind == WatchEvent::Kind::Created)
        return after;
    const FilterVerdict before = matcher.match(keyBeforeEvent(event));
    return {eitherVerdict(after.byQuery, before.byQuery), eitherVerdict(after.byText, before.byText)};
}

QueryTally EventMatcher::takeTally()
{
    QueryTally all;
    for (const QueryTally &tally : {m_ofV3.takeTally(), m_ofV2.takeTally()}) {
        if (tally.searched > 0)
            all.merge(tally);
    }
    return all;
}

FieldCatalog catalogOfEvents(const std::vector<WatchEvent> &events, const EventRules &rules)
{
    const DecodingLimits limits{.bytes = qsizetype(1024) * 1024, .items = 100'000};
    FieldCatalog catalog;
    for (const WatchEvent &event : events) {
        const QByteArray value = event.isDeletion() ? event.previous.value_or(QByteArray()) : event.value;
        if (!value.isEmpty())
            addCoveredValue(catalog, decodeValue(value, rules.of(event).ruleOf(event.key).encoding, limits));
    }
    return catalog;
}

} // namespace etcdscope
