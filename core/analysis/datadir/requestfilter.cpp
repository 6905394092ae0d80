// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/requestfilter.h"

#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/raftlog.h"
#include "core/base/printable.h"
#include "core/keys/query/querymatcher.h"
#include "core/keys/query/verdictlogic.h"

#include <QByteArray>

#include <algorithm>
#include <set>
#include <unordered_map>
#include <utility>

namespace etcdscope {

namespace {

bool isInRequestGroup(const LoggedRequest &request, RequestGroup group)
{
    using enum LoggedRequest::Kind;
    const auto hasStep = [&request](LoggedRequest::Kind kind) {
        return request.kind == kind ||
               (request.kind == Txn &&
                std::ranges::any_of(request.keySteps(), [kind](auto *step) { return step->kind == kind; }));
    };
    switch (group) {
    case RequestGroup::All:
        break;
    case RequestGroup::Deletes:
        return hasStep(Delete);
    case RequestGroup::Writes:
        return hasStep(Put);
    case RequestGroup::Leases:
        return request.kind == GrantLease || request.kind == RevokeLease || request.kind == CheckpointLeases;
    case RequestGroup::Members:
        return request.kind == Member || request.kind == Cluster || request.kind == Alarm ||
               request.kind == NewLeader;
    case RequestGroup::Access:
        return request.kind == Access || request.kind == SignIn;
    }
    return true;
}

/// Matches requests against a RequestFilter. Pass them in WAL order: earlier puts affect later matches.
class LoggedRequestMatcher final
{
public:
    LoggedRequestMatcher(const RequestFilter &filter, StopToken stop)
        : m_filter(filter)
        , m_matcher(filter.query, filter.rules, std::move(stop))
        , m_isPlain(filter.query.kind() == Query::Kind::Plain)
        , m_needsValues(filter.query.needsValues())
        , m_usesLease(filter.query.uses(QuerySubject::Kind::Lease))
    {
        if (m_isPlain && filter.query.text().pattern.kind == KeyPattern::Kind::Substring)
            addNameIfMatching(fromPrintable(filter.query.text().pattern.text));
        else if (filter.query.kind() == Query::Kind::Condition)
            addQueryLiterals(filter.query.root());
    }

    /// Remembers the keys that the request puts and the query matches, so that a later range delete of them
    /// matches too. Call it even for a request whose type the filter hides.
    void addPutNames(const LoggedRequest &request)
    {
        if (m_filter.query.kind() == Query::Kind::Empty || m_nameBytes > maxNameBytes)
            return;
        for (const LoggedRequest::Step *step : request.keySteps()) {
            if (step->kind == LoggedRequest::Kind::Put)
                addNameIfMatching(step->key);
        }
    }

    /// Remembers the leases of the put keys that the query matches, so that a later revocation matches too.
    /// Call it even for a request whose type the filter hides.
    void trackLeases(const LoggedRequest &request)
    {
        using enum LoggedRequest::Kind;
        if (m_filter.query.kind() == Query::Kind::Empty)
            return;
        if (const auto known = m_leases.find(request.lease); known != m_leases.end()) {
            if (request.kind == RevokeLease)
                known->second = true;
            else if (known->second) // a new grant reuses the ID of a revoked lease
                m_leases.erase(known);
        }
        for (const LoggedRequest::Step *step : request.keySteps()) {
            if (step->lease != 0 && !m_leases.contains(step->lease) &&
                m_matcher.matchUncounted({.key = step->key, .lease = step->lease, .isValueLost = true}) ==
                    QueryVerdict::Yes)
                m_leases.emplace(step->lease, false);
        }
    }

    [[nodiscard]] bool revokesLeaseOfMatchingKey(const LoggedRequest &request) const
    {
        return request.kind == LoggedRequest::Kind::RevokeLease && m_leases.contains(request.lease);
    }

    QueryVerdict matchRequest(const LoggedRequest &request)
    {
        using enum LoggedRequest::Kind;
        if (m_filter.query.kind() == Query::Kind::Empty)
            return QueryVerdict::Yes;
        QueryVerdict verdict = m_isPlain ? matchPlainText(request) : QueryVerdict::No;
        if (request.kind == Range || request.kind == Put || request.kind == Delete || request.kind == Txn)
            return verdict == QueryVerdict::Yes ? verdict : eitherVerdict(verdict, matchStep(request.step));
        if (request.kind == GrantLease || request.kind == RevokeLease)
            verdict = eitherVerdict(verdict, matchLease(request.lease));
        for (const LoggedRequest::Checkpoint &checkpoint : request.checkpoints)
            verdict = eitherVerdict(verdict, matchLease(checkpoint.lease));
        return verdict;
    }

    [[nodiscard]] bool matches(const LoggedRequest::Step &step)
    {
        return matchStep(step) == QueryVerdict::Yes;
    }

private:
    // m_names stops growing beyond this size. Later range deletes may then fail to match.
    static constexpr qsizetype maxNameBytes = 16 << 20;

    void addQueryLiterals(const QueryNode &node)
    {
        if (node.kind == QueryNode::Kind::Text || node.subject.kind == QuerySubject::Kind::Key)
            addNameIfMatching(fromPrintable(node.literal));
        for (const QueryNode &child : node.children)
            addQueryLiterals(child);
    }

    void addNameIfMatching(const QByteArray &key)
    {
        constexpr qsizetype overhead = 96;
        if (matchName(key) == QueryVerdict::Yes && m_names.insert(key).second)
            m_nameBytes += key.size() + overhead;
    }

    /// Matches the query against a key's name alone. A condition on the value then gives No rather than
    /// LacksFact, so that the search is not reported as incomplete.
    QueryVerdict matchName(QByteArrayView key)
    {
        const QueryVerdict verdict = m_matcher.matchUncounted({.key = key, .lease = 0, .isValueLost = true});
        return verdict == QueryVerdict::LacksFact && (m_isPlain || m_needsValues) ? QueryVerdict::No
                                                                                  : verdict;
    }

    QueryVerdict matchPlainText(const LoggedRequest &request)
    {
        QueryVerdict verdict = QueryVerdict::No;
        const bool hasV2Value = request.kind == LoggedRequest::Kind::V2;
        for (const QByteArray &word :
             {request.user, request.subject,
              hasV2Value && !m_filter.query.text().inValues ? QByteArray() : request.detail,
              request.memberId != 0 ? QByteArray::number(request.memberId, 16) : QByteArray()}) {
            if (!word.isEmpty())
                verdict = eitherVerdict(verdict, matchName(word));
        }
        return verdict;
    }

    QueryVerdict matchLease(qint64 lease)
    {
        if (m_isPlain)
            return matchName(QByteArray::number(quint64(lease), 16).rightJustified(16, '0'));
        return verdictIf(m_usesLease && m_matcher.matchUncounted({.lease = lease}) == QueryVerdict::Yes);
    }

    QueryVerdict matchStep(const LoggedRequest::Step &step)
    {
        using enum LoggedRequest::Kind;
        if (step.kind == Txn)
            return matchTransaction(step);
        if ((m_filter.group == RequestGroup::Deletes && step.kind != Delete) ||
            (m_filter.group == RequestGroup::Writes && step.kind != Put))
            return QueryVerdict::No;
        if (m_filter.query.kind() == Query::Kind::Empty)
            return QueryVerdict::Yes;
        if (step.kind == Put) {
            return m_matcher.matchUncounted(
                {.key = step.key,
                 .value = step.keepsValue ? std::nullopt : std::optional(QByteArrayView(step.value)),
                 .lease = step.keepsLease ? KeyLease::unknown() : KeyLease(step.lease)});
        }
        if (step.kind == Delete && !step.rangeEnd.isEmpty()) {
            const auto inside = m_names.lower_bound(step.key);
            if (inside != m_names.end() && (step.rangeEnd == QByteArray(1, '\0') || *inside < step.rangeEnd))
                return QueryVerdict::Yes;
        }
        return matchName(step.key);
    }

    QueryVerdict matchTransaction(const LoggedRequest::Step &step)
    {
        QueryVerdict verdict = QueryVerdict::No;
        for (const auto *branch : {&step.success, &step.failure}) {
            for (auto inner = branch->begin(); inner != branch->end() && verdict != QueryVerdict::Yes;
                 ++inner)
                verdict = eitherVerdict(verdict, matchStep(*inner));
        }
        for (const LoggedRequest::Comparison &comparison : step.comparisons) {
            if (m_filter.group == RequestGroup::All && verdict != QueryVerdict::Yes)
                verdict = eitherVerdict(verdict, matchName(comparison.key));
        }
        return verdict;
    }

    const RequestFilter &m_filter;
    QueryMatcher m_matcher;
    const bool m_isPlain;
    const bool m_needsValues;
    const bool m_usesLease;
    std::set<QByteArray> m_names; // the keys that match the query by name alone
    qsizetype m_nameBytes = 0;
    std::unordered_map<qint64, bool> m_leases; // the leases of matching keys; true = revoked
};

} // namespace

std::optional<FilteredRequests> filterRequests(const RaftLog &log, const RequestFilter &filter,
                                               const std::shared_ptr<RequestFilterProgress> &progress,
                                               const StopToken &stop)
{
    FilteredRequests found;
    LoggedRequestMatcher matcher(filter, stop);
    RaftLog::Reader reader(log);
    const bool takesAll = filter.takesAll();
    const bool hasDeletes = filter.group == RequestGroup::All || filter.group == RequestGroup::Deletes;
    const bool hasRevocations = hasDeletes || filter.group == RequestGroup::Leases;
    const auto judge = [&](qsizetype row) -> std::optional<QueryVerdict> {
        const qint64 index = log.at(row).index;
        const bool isInRange = index >= filter.firstIndex && index <= filter.lastIndex;
        if (isInRange && takesAll)
            return QueryVerdict::Yes;
        if (!isInRange && filter.query.kind() == Query::Kind::Empty)
            return std::nullopt;
        const std::optional<QByteArrayView> data = reader.dataOf(row);
        const LoggedRequest request = data ? decodeRequest(*data, log.at(row).isConfChange) : LoggedRequest();
        found.unreadable += int(isInRange && request.kind == LoggedRequest::Kind::Unknown);
        if (hasDeletes)
            matcher.addPutNames(request);
        if (hasRevocations && !log.at(row).isOverwritten)
            matcher.trackLeases(request);
        if (!isInRange)
            return std::nullopt;
        if (matcher.revokesLeaseOfMatchingKey(request))
            return QueryVerdict::Yes;
        if (request.kind == LoggedRequest::Kind::Unknown || !isInRequestGroup(request, filter.group))
            return std::nullopt;
        return matcher.matchRequest(request);
    };
    for (qsizetype row = 0; row < log.size() && !stop.isStopped(); ++row) {
        const std::optional<QueryVerdict> verdict = judge(row);
        if (verdict)
            found.tally.count(*verdict);
        if (verdict == QueryVerdict::Yes)
            found.rows.push_back(quint32(row));
        progress->rows.store(row + 1, std::memory_order_relaxed);
        progress->matches.store(qint64(found.rows.size()), std::memory_order_relaxed);
    }
    if (stop.isStopped())
        return std::nullopt;
    return found;
}

RequestStepTest requestStepTest(const RequestFilter &filter)
{
    if (filter.takesAll())
        return {};
    return std::bind_front(&LoggedRequestMatcher::matches,
                           std::make_shared<LoggedRequestMatcher>(filter, StopToken()));
}

std::optional<qsizetype> firstMatchingName(const QByteArrayList &names, const RequestFilter &filter,
                                           const StopToken &stop)
{
    if (filter.query.kind() == Query::Kind::Empty)
        return std::nullopt;
    QueryMatcher matcher(filter.query, filter.rules, stop);
    for (qsizetype i = 0; i < names.size() && !stop.isStopped(); ++i) {
        if (matcher.matchUncounted({.key = names[i], .isValueLost = true}) == QueryVerdict::Yes)
            return i;
    }
    return std::nullopt;
}

} // namespace etcdscope
