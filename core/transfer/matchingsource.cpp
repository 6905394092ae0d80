// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/matchingsource.h"

#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/query/querymatcher.h"
#include "core/transfer/appsource.h"
#include "core/transfer/filesource.h"
#include "core/transfer/storesource.h"
#include "core/values/preferences/preferences.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace etcdscope {

namespace {

constexpr std::size_t maxWaitingParts = 4;
// The values of two matching keys are read in one range request if at most this many other keys lie between
// them. Reading those too costs less than another request.
constexpr qsizetype maxStretchGap = 500;

/// Prepares a file's key for a query. Files have no revisions. A missing lease or TTL means "does not expire"
/// only in a dump of etcd, and is unknown in other formats.
QueriedKey queriedKeyOfFile(const SourcePart &part, qsizetype i, std::optional<ImportFormat> format)
{
    const bool isDump = format == ImportFormat::Export || format == ImportFormat::EtcdctlJson ||
                        format == ImportFormat::V2Dump;
    const qint64 seconds = part.seconds[std::size_t(i)];
    QueriedKey key{.key = part.keys.key(i)};
    if (!std::ranges::binary_search(part.withoutValue, i))
        key.value = part.keys.value(i);
    if (isDump || part.keys.at(i).lease != 0)
        key.lease = part.keys.at(i).lease;
    if (seconds > 0)
        key.secondsLeft = seconds;
    else if (seconds == 0 && isDump)
        key.secondsLeft = QueriedKey::never;
    return key;
}

MatchedBatch matchPartOfFile(const Query &query, const FormatRules &rules, const SourcePart &part,
                             std::optional<ImportFormat> format, const StopToken &stop)
{
    QueryMatcher matcher(query, rules, stop);
    MatchedBatch matched;
    for (qsizetype i = 0; i < part.keys.size() && !stop.isStopped(); ++i) {
        matched.verdicts.push_back(part.keys.at(i).kind == Entry::Kind::Directory
                                       ? QueryVerdict::No
                                       : matcher.match(queriedKeyOfFile(part, i, format)));
    }
    matched.tally = matcher.takeTally();
    return matched;
}

} // namespace

MatchingSource::MatchingSource(const SourceChoice &choice, KeySpace *keys)
    : m_choice(choice)
    , m_query(choice.picks || choice.names ? QueryText() : choice.query)
    , m_keys(choice.file.isEmpty() ? keys : nullptr)
    , m_rules(
          choice.rules.value_or(m_keys ? m_keys->preferences().rules() : FormatRules()).withAppProblems({}))
{
    m_facts.picks.emplace();
    if (m_query.mistake()) {
        fail({TransferFailure::Cause::Source, Error::local(QStringLiteral("the query has a mistake"))});
        return;
    }
    if (!choice.file.isEmpty()) {
        readFrom(std::make_unique<FileSource>(choice));
        return;
    }
    SourceChoice all = choice;
    all.query = m_query.text();
    if (keys) {
        connect(keys, &KeySpace::closing, this, [this] { fail({TransferFailure::Cause::Closed}); });
        m_leases = choice.at.isValid() ? nullptr : keys->leases(); // leases cannot be read at a past revision
        if (!choice.picks && !choice.names)
            m_matcher = std::make_shared<BatchMatcher>(m_query, m_rules, m_leases);
        const StoreFeatures features = keys->store().features();
        const bool wantsMany = choice.picks && choice.picks->count(true) > choice.picks->size() / 4;
        const bool needsFewValues = !choice.namesOnly && !choice.findsAppProblems && !wantsMany;
        if (needsFewValues && features.history && !readsValues(m_query, features)) {
            m_pass = Pass::Names;
            all.namesOnly = true;
        }
    }
    readFrom(std::make_unique<StoreSource>(all, keys));
}

void MatchingSource::readFrom(std::unique_ptr<KeySource> all)
{
    m_all = std::move(all);
    if (m_choice.findsAppProblems || m_query.uses(QuerySubject::Kind::Problem))
        m_all = std::make_unique<AppSource>(std::move(m_all), m_choice, m_keys, m_rules);
}

MatchingSource::~MatchingSource() = default;

Call<SharedPart> MatchingSource::next()
{
    Call<SharedPart> call = m_asked.emplace().call();
    readAhead();
    returnNextPart();
    return call;
}

void MatchingSource::readAhead()
{
    if (m_isRead || m_hasFailed || m_reading.isActive() || m_waiting.size() >= maxWaitingParts)
        return;
    m_reading = m_all->next();
    m_reading.then(this, [this](const Result<SharedPart> &part) {
        if (m_pass != Pass::Values) {
            SourceFacts facts = m_all->facts();
            facts.tally = std::move(m_facts.tally);
            facts.skipped = std::move(m_facts.skipped);
            facts.picks = std::move(m_facts.picks);
            m_facts = std::move(facts);
        }
        if (!part)
            return fail(m_all->failure());
        if (*part)
            startMatching(*part);
        else
            m_isRead = true;
        if (m_choice.picks &&
            (m_isRead ? m_picked != m_choice.picks->size() : m_picked > m_choice.picks->size()))
            return fail({TransferFailure::Cause::Changed});
        readAhead();
        returnNextPart();
    });
}

void MatchingSource::startMatching(const SharedPart &part)
{
    Waiting &one = m_waiting.emplace_back(Waiting{part});
    if (m_choice.picks || m_choice.names) {
        one.judged = matchByPicksOrNames(*part);
        return;
    }
    const auto *const apps = qobject_cast<const AppSource *>(m_all.get());
    if (apps && apps->problems() != m_rules.appProblems()) {
        m_rules = m_rules.withAppProblems(apps->problems());
        if (m_matcher)
            m_matcher = std::make_shared<BatchMatcher>(m_query, m_rules, m_leases);
    }
    if (m_choice.findsAppProblems)
        one.appProblems = m_rules.appProblems();
    if (m_matcher) {
        one.matcher = m_matcher;
        one.judging = m_matcher->match(std::shared_ptr<const EntryBatch>(part, &part->keys));
    } else {
        one.judging = onWorker<MatchedBatch>(
            this, [query = m_query, rules = m_rules, part, format = m_facts.import.used.format](
                      const StopToken &stop) { return matchPartOfFile(query, rules, *part, format, stop); });
    }
    one.judging.then(this, [this, &one](Result<MatchedBatch> judged) {
        if (!judged)
            return fail({TransferFailure::Cause::Source, judged.error()});
        one.judged = std::move(*judged);
        returnNextPart();
    });
}

MatchedBatch MatchingSource::matchByPicksOrNames(const SourcePart &part)
{
    MatchedBatch picked;
    for (qsizetype i = 0; i < part.keys.size(); ++i, ++m_picked) {
        const QByteArrayView key = part.keys.key(i);
        const bool isWanted = m_choice.picks
                                  ? m_picked < m_choice.picks->size() && m_choice.picks->testBit(m_picked)
                                  : m_choice.names->contains(QByteArray::fromRawData(key.data(), key.size()));
        picked.verdicts.push_back(isWanted ? QueryVerdict::Yes : QueryVerdict::No);
    }
    return picked;
}

void MatchingSource::returnNextPart()
{
    if (!m_asked)
        return;
    if (m_hasFailed)
        return std::exchange(m_asked, std::nullopt)->finish(m_failure.error);
    if (m_waiting.empty() && m_isRead) {
        if (m_pass == Pass::Names && !m_stretches.empty())
            return readValuesOfMatchingRanges();
        return std::exchange(m_asked, std::nullopt)->finish(SharedPart());
    }
    if (m_waiting.empty() || !m_waiting.front().judged)
        return;
    if (m_pass != Pass::Values)
        recordVerdicts(m_waiting.front());
    if (m_pass == Pass::Names)
        extendMatchingRanges(m_waiting.front());
    const SharedPart wanted = matchingKeysOf(m_waiting.front());
    m_waiting.pop_front();
    readAhead();
    std::exchange(m_asked, std::nullopt)->finish(wanted);
}

void MatchingSource::recordVerdicts(const Waiting &one)
{
    m_facts.tally.merge(one.judged->tally);
    QBitArray &picks = *m_facts.picks;
    const qsizetype first = picks.size();
    picks.resize(first + one.part->keys.size());
    for (qsizetype i = 0; i < one.part->keys.size(); ++i) {
        const QueryVerdict verdict = one.judged->verdicts[std::size_t(i)];
        picks.setBit(first + i, verdict == QueryVerdict::Yes);
        if (verdict != QueryVerdict::Yes && verdict != QueryVerdict::No &&
            m_facts.skipped.size() < SourceFacts::maxNames)
            m_facts.skipped += one.part->keys.key(i).toByteArray();
    }
}

void MatchingSource::extendMatchingRanges(const Waiting &one)
{
    for (qsizetype i = 0; i < one.part->keys.size(); ++i) {
        if (one.judged->verdicts[std::size_t(i)] != QueryVerdict::Yes) {
            ++m_gap;
            continue;
        }
        const QByteArray key = one.part->keys.key(i).toByteArray();
        if (m_stretches.empty() || m_gap > maxStretchGap) {
            m_stretches.push_back(KeyRange::span(key, successorOf(key)));
            m_gap = 0;
        } else {
            m_stretches.back() = KeyRange::span(m_stretches.back().begin, successorOf(key));
        }
        m_picksOfStretches.resize(m_picksOfStretches.size() + std::exchange(m_gap, 0) + 1);
        m_picksOfStretches.setBit(m_picksOfStretches.size() - 1);
    }
}

SharedPart MatchingSource::matchingKeysOf(const Waiting &one) const
{
    const SourcePart &all = *one.part;
    const std::vector<QueryVerdict> &verdicts = one.judged->verdicts;
    if (m_pass != Pass::Names && !one.appProblems &&
        std::ranges::count(verdicts, QueryVerdict::Yes) == all.keys.size())
        return one.part;
    const auto wanted = std::make_shared<SourcePart>();
    wanted->mayLackLeases = all.mayLackLeases;
    wanted->appProblems = one.appProblems;
    wanted->expiringDirectories = all.expiringDirectories;
    wanted->ownSeconds = all.ownSeconds;
    for (qsizetype i = 0; i < all.keys.size(); ++i) {
        if (verdicts[std::size_t(i)] != QueryVerdict::Yes) {
            if (m_choice.listsLeftOut && m_pass != Pass::Values)
                wanted->leftOut += all.keys.key(i).toByteArray();
        } else if (m_pass != Pass::Names) {
            if (std::ranges::binary_search(all.withoutValue, i))
                wanted->withoutValue.push_back(wanted->keys.size());
            wanted->keys.append(all.keys.key(i), all.keys.value(i), all.keys.at(i));
            wanted->seconds.push_back(all.seconds[std::size_t(i)]);
        }
    }
    return wanted;
}

void MatchingSource::readValuesOfMatchingRanges()
{
    m_pass = Pass::Values;
    m_choice.picks = std::move(m_picksOfStretches);
    m_picked = 0;
    m_isRead = false;
    m_all = std::make_unique<StoreSource>(
        SourceChoice{.ranges = KeyRanges(std::move(m_stretches)).within(m_choice.ranges),
                     .at = m_facts.position},
        m_keys.data());
    readAhead();
}

void MatchingSource::fail(const TransferFailure &failure)
{
    if (std::exchange(m_hasFailed, true))
        return;
    m_failure = failure;
    m_reading.cancel();
    m_waiting.clear();
    QMetaObject::invokeMethod(this, &MatchingSource::returnNextPart, Qt::QueuedConnection);
}

} // namespace etcdscope
