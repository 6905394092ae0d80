// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/clusterstate.h"

#include "core/base/steadytime.h"
#include "core/cluster/health/observations.h"

#include <QByteArrayView>
#include <QVersionNumber>

#include <algorithm>
#include <functional>

namespace etcdscope {

namespace {

/// True if at least one version is known, and all known ones fit.
bool allVersions(const ClusterState &state, bool (*fits)(const QVersionNumber &))
{
    bool isAnyKnown = false;
    for (const MemberState &one : state.members) {
        if (one.status && !fits(QVersionNumber::fromString(QLatin1String(one.status->version))))
            return false;
        isAnyKnown |= one.status.has_value();
    }
    return isAnyKnown;
}

/// A process that cannot open another file cannot read /proc either. Its metrics then lack its start time and
/// its limit, and with etcd 3.4 also the number of its files. That is no restart.
void completeProcessMetrics(Metrics &answer, const MemberState &member)
{
    if (answer.startTime > 0 || answer.maxOpenFiles > 0)
        return;
    answer.startTime = member.processStart;
    if (answer.openFiles == 0 && !member.metrics.empty())
        answer.openFiles = member.metrics.back().second.maxOpenFiles;
    answer.maxOpenFiles = answer.openFiles;
}

void setRates(Reading &reading, const Metrics &before, const Metrics &after, double seconds)
{
    using enum Figure;
    for (const auto &[figure, counter] : {std::pair{Calls, &Metrics::calls},
                                          {Committed, &Metrics::committed},
                                          {Applied, &Metrics::applied},
                                          {FailedProposals, &Metrics::failedProposals},
                                          {Sent, &Metrics::sentBytes},
                                          {Received, &Metrics::receivedBytes}})
        reading[figure] = std::max(after.*counter - before.*counter, 0.0) / seconds;
}

/// Sets the rates over all metrics since the member's last reading. While a link is in doubt, several arrive
/// between two readings, and the rate of the last two alone would miss what happened before them.
void setRatesSinceLastReading(Reading &reading, const MemberState &member)
{
    const qint64 lastReading = member.history.empty() ? 0 : member.history.back().time;
    auto first = member.metrics.begin();
    while (first + 1 != member.metrics.end() && first[1].first <= lastReading)
        ++first;
    const auto &[time, last] = member.metrics.back();
    if (time > first->first)
        setRates(reading, first->second, last, double(time - first->first) / 1'000);
}

std::vector<CallRate> mostFrequentFirst(const std::map<QByteArray, double> &rates)
{
    std::vector<CallRate> sorted;
    for (const auto &[method, rate] : rates) {
        if (rate > 0)
            sorted.push_back({method, rate});
    }
    std::ranges::stable_sort(sorted, std::greater(), &CallRate::perSecond);
    return sorted;
}

} // namespace

bool isCertificateFault(const std::optional<Error> &error)
{
    if (!error || error->kind != ErrorKind::Tls || error->tlsCause == TlsCause::NotTls)
        return false;
    // Without an alert, a proxy may merely have closed the connection.
    const bool hasNoCause = error->tlsCause == TlsCause::None || error->tlsCause == TlsCause::Other;
    return !hasNoCause || error->toString().contains(u" alert ");
}

bool CallRate::mayWrite() const
{
    return method == "Put" || method == "Txn" || method == "DeleteRange" || method == "LeaseGrant" ||
           method == "LeaseRevoke";
}

std::vector<CallRate> MemberState::callsByKind() const
{
    if (metrics.size() < 2 || isUnreachable())
        return {};
    const double seconds = double(metrics.back().first - metrics.front().first) / 1'000;
    std::map<QByteArray, double> rates;
    for (const auto &[method, calls] : metrics.back().second.callsByMethod)
        rates[method] += calls / seconds;
    for (const auto &[method, calls] : metrics.front().second.callsByMethod)
        rates[method] -= calls / seconds;
    return mostFrequentFirst(rates);
}

std::vector<CallRate> ClusterState::callsByKind() const
{
    std::map<QByteArray, double> rates;
    for (const MemberState &one : members) {
        for (const CallRate &rate : one.callsByKind())
            rates[rate.method] += rate.perSecond;
    }
    return mostFrequentFirst(rates);
}

qint64 MemberState::appliedIndex() const
{
    if (!status)
        return 0;
    return status->appliedIndex > 0 ? status->appliedIndex
           : status->raftIndex > 0  ? status->raftIndex
                                    : status->position.value;
}

void MemberState::noteOutage(qint64 after, qint64 time)
{
    if (outages.empty() || outages.back() <= after)
        outages.push_back(time);
}

void MemberState::fillMetricsInterval()
{
    if (metrics.size() < 2 || history.empty() || qIsNaN(history.back()[Figure::Calls]))
        return;
    const auto &figures = history.back().values;
    const qint64 begin = std::max(metrics[metrics.size() - 2].first, unansweredAt);
    for (auto one = history.rbegin() + 1;
         one != history.rend() && one->time > begin && qIsNaN((*one)[Figure::Streams]); ++one)
        std::copy(figures.begin() + size_t(Figure::Calls), figures.end(),
                  one->values.begin() + size_t(Figure::Calls));
}

void MemberState::forgetMetrics()
{
    disk = {};
    watchers = {};
    linkChangesWhenAllHeard.reset();
    metrics.clear();
    std::fill(now.values.begin() + size_t(Figure::Calls), now.values.end(), qQNaN());
}

void MemberState::forgetActivity()
{
    using enum Figure;
    for (const Figure figure : {RoundTrip, Behind, Calls, FailedShare, Streams, LogSync, Commit,
                                PeerRoundTrip, Committed, Applied, Pending, FailedProposals, Sent, Received})
        now[figure] = qQNaN();
}

void MemberState::record(qint64 time, bool isStatusPending)
{
    using enum Figure;
    const auto isNew = [this](qint64 moment) { return history.empty() || moment > history.back().time; };
    const bool hasStatus = answers() && (!isStatusPending || isNew(answeredAt));
    const bool hasMetrics = !isUnreachable() && !metrics.empty() && isNew(metrics.back().first);
    Reading reading = now;
    reading.time = time;
    if (hasMetrics)
        setRatesSinceLastReading(reading, *this);
    else
        std::fill(reading.values.begin() + size_t(Calls), reading.values.end(), qQNaN());
    if (!hasStatus)
        reading[RoundTrip] = reading[Behind] = qQNaN();
    if (!hasStatus && !hasMetrics)
        reading[DatabaseSize] = reading[DatabaseInUse] = reading[Quota] = qQNaN();
    history.push_back(reading);
}

void MemberState::takeMetrics(Metrics answer, qint64 time)
{
    using enum Figure;
    completeProcessMetrics(answer, *this);
    if (!metrics.empty() && (std::abs(answer.startTime - metrics.back().second.startTime) > 1 ||
                             answer.calls < metrics.back().second.calls))
        forgetMetrics(); // the member has restarted
    if (processStart > 0 && std::abs(answer.startTime - processStart) > 1) {
        noteOutage(processSeenAt, time);
        restartedAt = time;
    }
    processStart = answer.startTime;
    processSeenAt = time;
    if (metrics.empty())
        disk.begin(answer, time);
    watchers.add(answer.watchers, time);
    while (metrics.size() > 1 && metrics.front().first < time - 62'000)
        metrics.pop_front();
    if (answer.quota > 0 && !(status && status->quota > 0))
        now[Quota] = answer.quota;
    if (!answers() && answer.databaseSize > 0) {
        now[DatabaseSize] = answer.databaseSize;
        now[DatabaseInUse] = answer.databaseInUse > 0 ? answer.databaseInUse : qQNaN();
    }
    now[Streams] = std::max(answer.streams, 0.0);
    now[LeaderChanges] = answer.leaderChanges;
    now[Pending] = answer.pending;
    now[Memory] = answer.memory > 0 ? answer.memory : qQNaN();
    if (!metrics.empty()) {
        const double seconds = double(time - metrics.back().first) / 1'000;
        if (seconds < 0.5) // the same member at a second address
            return;
        setRates(now, metrics.back().second, answer, seconds);
        disk.add(metrics.back().second.logSync, answer.logSync, time - metrics.back().first, time);
        const Metrics &first = metrics.front().second;
        const double errors =
            answer.failedCalls - first.failedCalls + answer.rejectedWrites - first.rejectedWrites;
        now[FailedShare] = errors / std::max(answer.calls - first.calls, 1.0);
        now[LogSync] = percentile99(first.logSync, answer.logSync);
        now[Commit] = percentile99(first.commit, answer.commit);
        now[PeerRoundTrip] = percentile99(first.peerRoundTrip, answer.peerRoundTrip);
    }
    metrics.emplace_back(time, std::move(answer));
}

bool MemberState::hasExpiredPeerCertificate() const
{
    return peerCertificate && peerCertificate->end <= QDateTime::currentDateTimeUtc();
}

bool HashCheck::differs() const
{
    std::map<qint64, quint32> first; // for each compaction
    return std::ranges::any_of(hashes, [&first](const auto &one) {
        return first.try_emplace(one.second.compacted, one.second.hash).first->second != one.second.hash;
    });
}

bool HashCheck::isComparable() const
{
    return std::ranges::all_of(
        hashes, [this](const auto &one) { return one.second.compacted == hashes.begin()->second.compacted; });
}

const MemberState *ClusterState::find(quint64 id) const
{
    const auto found = std::ranges::find(members, id, [](const MemberState &one) { return one.member.id; });
    return found == members.end() ? nullptr : &*found;
}

const StrayEndpoint *ClusterState::strayOf(quint64 id) const
{
    const auto found = std::ranges::find(strays, id, &StrayEndpoint::memberId);
    return id == 0 || found == strays.end() ? nullptr : &*found;
}

std::vector<const MemberState *> ClusterState::runningVoters() const
{
    std::vector<const MemberState *> voters;
    for (const MemberState &one : members) {
        if (one.isKnownToRun() && !one.member.isLearner)
            voters.push_back(&one);
    }
    return voters;
}

std::vector<const MemberState *> ClusterState::missingVoters() const
{
    const ClusterGraph current = graph();
    std::vector<const MemberState *> voters;
    for (const MemberState &one : members) {
        const bool isAway =
            one.isUnreachable() || one.hangs() || one.reach == MemberState::Reach::NeverStarted;
        if (isAway && !one.member.isLearner && current.stateOf(one.member.id) != ClusterGraph::State::Up)
            voters.push_back(&one);
    }
    return voters;
}

std::vector<quint64> ClusterState::expiredPeers() const
{
    std::vector<quint64> ids;
    for (const MemberState &one : members) {
        if (one.hasExpiredPeerCertificate())
            ids.push_back(one.member.id);
    }
    return ids;
}

qsizetype ClusterState::advertisersOf(const QString &clientUrl) const
{
    return std::ranges::count_if(
        members, [&clientUrl](const MemberState &one) { return one.member.clientUrls.contains(clientUrl); });
}

bool ClusterState::isStatusRefused() const
{
    return isEndpointRefusing && std::ranges::none_of(members, &MemberState::answers);
}

bool ClusterState::isLeaderless() const
{
    if (std::ranges::any_of(members, &MemberState::answers))
        return leaderId == 0;
    bool isTold = false;
    for (const MemberState *one : runningVoters()) {
        if (one->metrics.empty() || one->evidence.isStale)
            continue;
        if (one->metrics.back().second.hasLeader > 0)
            return false;
        isTold = true;
    }
    return isTold;
}

ClusterGraph ClusterState::graph() const
{
    std::vector<ClusterGraph::Node> nodes;
    nodes.reserve(members.size());
    for (const MemberState &one : members)
        nodes.push_back({.id = one.member.id, .votes = !one.member.isLearner});
    return {std::move(nodes), observationsOf(*this), observedLeaderOf(*this), isListed && !isProxy};
}

int ClusterState::voterCount() const
{
    return int(std::ranges::count_if(members, [](const MemberState &one) { return !one.member.isLearner; }));
}

bool ClusterState::hasQuorumInReach() const
{
    const ClusterGraph current = graph();
    const std::vector<const MemberState *> voters = runningVoters();
    return std::ranges::any_of(voters, [&](const MemberState *leader) {
        const auto mayVote = [&](const MemberState *one) {
            return current.stateOf(one->member.id) != ClusterGraph::State::Down &&
                   current.link(leader->member.id, one->member.id).state != ClusterGraph::State::Down;
        };
        return std::ranges::count_if(voters, mayVote) > voterCount() / 2;
    });
}

bool ClusterState::isLinkInDoubt() const
{
    return awaitsLinkTraffic || std::ranges::any_of(brokenLinks, [](const auto &link) {
               return link.second.symptom.isSuspected();
           });
}

bool ClusterState::needsMoreMetrics() const
{
    return isLinkInDoubt() || stalledWrites.isSuspected() ||
           std::ranges::count(members, MemberState::Hang::Suspected, &MemberState::hang) > 0;
}

std::optional<double> ClusterState::progressOf(const MemberState &member) const
{
    const MemberState *const leader = find(leaderId);
    if (!leader || !leader->answers() || !member.answers() || leader->status->raftIndex == 0)
        return std::nullopt;
    return std::min(double(member.status->raftIndex) / double(leader->status->raftIndex), 1.0);
}

QVersionNumber ClusterState::newestVersion() const
{
    QVersionNumber newest;
    for (const MemberState &one : members) {
        if (one.status)
            newest = std::max(newest, QVersionNumber::fromString(QLatin1String(one.status->version)));
    }
    return newest;
}

QVersionNumber ClusterState::downgradeTarget() const
{
    for (const MemberState &one : members) {
        if (!one.answers() || one.status->downgradeTarget.isEmpty())
            continue;
        const auto target = QVersionNumber::fromString(QLatin1String(one.status->downgradeTarget));
        return {target.majorVersion(), target.minorVersion()};
    }
    return {};
}

bool ClusterState::isHeldAtOlderVersion() const
{
    return isListed && !members.empty() && std::ranges::all_of(members, [](const MemberState &one) {
               if (!one.answers() || one.metrics.empty())
                   return false;
               const auto own = QVersionNumber::fromString(QLatin1String(one.status->version));
               const QVersionNumber &agreed = one.metrics.back().second.clusterVersion;
               return agreed.majorVersion() == own.majorVersion() &&
                      agreed.minorVersion() == own.minorVersion() - 1;
           });
}

bool ClusterState::hasLearners() const
{
    return allVersions(*this, [](const QVersionNumber &version) { return version >= QVersionNumber(3, 4); });
}

bool ClusterState::mayHideLearners() const
{
    return listHidesLearners && hasLearners() && std::ranges::any_of(members, [](const MemberState &one) {
               return one.metrics.empty() && one.reach != MemberState::Reach::Asking;
           });
}

bool ClusterState::updatesLearnersSafely() const
{
    return allVersions(*this, [](const QVersionNumber &version) {
        return version >= QVersionNumber(3, 6, 12) ||
               (version >= QVersionNumber(3, 5, 31) && version < QVersionNumber(3, 6));
    });
}

QByteArray historyAsCsv(const std::vector<MemberState> &members)
{
    QByteArray text =
        "time,member,round_trip_seconds,entries_behind,database_bytes,database_in_use_bytes,quota_bytes,"
        "calls_per_second,failed_calls_ratio,streams,wal_fsync_p99_seconds,backend_commit_p99_seconds,"
        "peer_round_trip_p99_seconds,leader_changes,committed_per_second,applied_per_second,"
        "proposals_pending,proposals_failed_per_second,memory_bytes,sent_bytes_per_second,"
        "received_bytes_per_second\r\n";
    const QDateTime epoch = QDateTime::currentDateTimeUtc().addMSecs(-steadyNow());
    for (const MemberState &one : members) {
        QByteArray name =
            one.member.name.isEmpty() ? QByteArray::number(one.member.id, 16) : one.member.name.toUtf8();
        if (QByteArrayView("=+-@\t\r").contains(name.front())) // a spreadsheet would run it as a formula
            name.prepend('\'');
        name.replace('"', "\"\"");
        for (const Reading &reading : one.history) {
            text += epoch.addMSecs(reading.time).toString(Qt::ISODate).toLatin1() + ",\"" + name + '"';
            for (const double value : reading.values)
                text += ',' + (qIsNaN(value) ? QByteArray() : QByteArray::number(value, 'g', 12));
            text += "\r\n";
        }
    }
    return text;
}

} // namespace etcdscope
