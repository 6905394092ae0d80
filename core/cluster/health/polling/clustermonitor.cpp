// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/polling/clustermonitor.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/base/diagnosticlog.h"
#include "core/base/steadytime.h"
#include "core/cluster/health/checkup.h"
#include "core/cluster/health/conclusions.h"
#include "core/cluster/health/divergence/divergence.h"
#include "core/cluster/health/forecast.h"
#include "core/cluster/health/foreignclusters.h"
#include "core/cluster/health/members/memberlocation.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace etcdscope {

namespace {

bool hasHappened(const MemberChange &change, const std::vector<Member> &members)
{
    const auto hasUrls = [&change](const Member &one) {
        return std::ranges::is_permutation(one.peerUrls, change.peerUrls);
    };
    if (change.adds())
        return std::ranges::any_of(members, hasUrls);
    const auto member = std::ranges::find(members, change.id, &Member::id);
    if (member == members.end())
        return change.kind == MemberChange::Kind::Remove;
    return (change.kind == MemberChange::Kind::Promote && !member->isLearner) ||
           (change.kind == MemberChange::Kind::Update && hasUrls(*member));
}

} // namespace

ClusterMonitor::ClusterMonitor(ClusterSources sources)
    : m_sources(std::move(sources))
    , m_status(m_sources, m_state, m_answers)
    , m_metrics(m_sources, m_state, m_answers)
    , m_handshakes(m_sources.handshake)
    , m_peerCertificates(m_sources.readPeerCertificate, m_state)
    , m_hashes(m_sources.maintenance, m_state)
{
    m_state.isV2 = m_state.listHidesLearners = m_sources.isV2;
    connect(&m_status, &StatusPoller::memberStatusChanged, this, &ClusterMonitor::concludeSoon);
    connect(&m_status, &StatusPoller::memberStoppedAnswering, this, &ClusterMonitor::list);
    connect(&m_metrics, &MetricsPoller::scrapeFinished, this, [this] {
        if (m_ticks <= 1 || !m_isWatched) // otherwise the round ends soon anyway
            concludeSoon();
    });
    connect(&m_metrics, &MetricsPoller::metricsTextReceived, this, &ClusterMonitor::metricsRead);
    connect(&m_peerCertificates, &PeerCertificateChecks::peerCertificateChecked, this,
            &ClusterMonitor::concludeSoon);
    connect(&m_handshakes, &HandshakeChecks::handshakeCheckFinished, this, &ClusterMonitor::concludeSoon);
    connect(&m_hashes, &HashComparison::memberAnswered, this, &ClusterMonitor::concludeSoon);
    connect(&m_hashes, &HashComparison::finished, this, &ClusterMonitor::hashesCompared);
    m_tick.setInterval(pollTimes::tick);
    connect(&m_tick, &QTimer::timeout, this, &ClusterMonitor::tick);
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &ClusterMonitor::conclude);
}

void ClusterMonitor::setActive(bool isActive)
{
    if (!isActive)
        m_tick.stop();
    else if (!m_tick.isActive())
        m_tick.start();
}

void ClusterMonitor::setWatched(bool isWatched)
{
    m_isWatched = isWatched;
    m_status.setClusterPageVisible(isWatched);
    if (isWatched && m_tick.isActive()) {
        refresh();
        recordSoon(); // the metrics are seldom read while nobody looks
    }
}

void ClusterMonitor::refresh()
{
    m_authenticationAskedAt.reset();
    m_handshakes.markAllDue();
    m_peerCertificates.markExpiringDue();
    list();
    m_status.pollAddresses();
}

void ClusterMonitor::confirm()
{
    refresh();
    QTimer::singleShot(pollTimes::answer, this, &ClusterMonitor::conclude);
}

void ClusterMonitor::listAlarms()
{
    if (lacksAlarms())
        awaitAlarms(m_sources.maintenance.alarms());
}

/// The status of etcd 3.3 has no alarms.
bool ClusterMonitor::lacksAlarms() const
{
    return std::ranges::any_of(m_state.members, [](const MemberState &one) {
        return one.answers() && one.status->databaseSize > 0 && one.status->databaseInUse == 0;
    });
}

void ClusterMonitor::tick()
{
    const qint64 number = m_ticks++;
    constexpr qint64 extraRound = 2; // a rate needs two answers
    const bool records = std::exchange(m_isReadingDue, false) ||
                         number % (readingInterval / pollTimes::tick) == 0 || number == extraRound;
    if (records)
        m_wasWatchedAtReading = m_isWatched;
    if (m_isWatched) {
        if (number % 2 == 0)
            list();
        m_status.pollAddresses();
    } else if (records || isInDoubt()) {
        askSparingly();
    } else {
        m_status.pollNewAddresses();
        if (std::ranges::none_of(m_answers.probes, [](const auto &one) { return one.second.isAsking; }))
            return;
    }
    if (m_isWatched && (records || m_state.needsMoreMetrics()))
        m_metrics.scrapeAll();
    else if (!m_isWatched && (records || isInDoubt()))
        m_metrics.scrapeOutdatedMetrics(m_ticks * pollTimes::tick < 2 * readingInterval);

    if (!m_state.isStatusRefused() && (!m_isWatched || !lacksAlarms())) {
        m_answers.alarms.clear();
        m_state.alarmsAskedAt = 0;
    } else if (records && m_isWatched && m_state.isStatusRefused()) {
        awaitAlarms(m_sources.fetchAlarms(m_sources.endpoints().value(0)));
    }

    QTimer::singleShot(pollTimes::answer, this, [this, records] {
        conclude();
        if (records)
            recordWhenAnswered(2);
    });
}

/// One round while nobody looks.
void ClusterMonitor::askSparingly()
{
    const bool isListStale = m_state.listError ? m_state.listError->mayPass()
                                               : !m_state.isListed || membershipMark() != m_listedMark;
    m_status.pollAddresses();
    if (!m_state.isProxy && (isListStale || isInDoubt()))
        list();
    if (m_state.isStatusRefused())
        awaitAlarms(m_sources.fetchAlarms(m_sources.endpoints().value(0)));
}

bool ClusterMonitor::isInDoubt() const
{
    return m_state.needsMoreMetrics() ||
           std::ranges::any_of(m_state.members,
                               [](const MemberState &one) { return one.evidence.hasUnconfirmedSymptom(); }) ||
           std::ranges::any_of(m_answers.probes, [](const auto &one) {
               const EndpointProbe &probe = one.second;
               return probe.unlisted.isSuspected() || probe.twin.isSuspected() ||
                      (probe.excuse && !probe.error);
           });
}

bool ClusterMonitor::isSettled() const
{
    const auto withoutMetrics = metricsErrors();
    // Two readings of the metrics show how the disk is now.
    const auto isAwaited = [this, &withoutMetrics](const MemberState &one) {
        if (one.isKnownToRun() && one.isBalanced && m_ticks > 1)
            return false;
        return one.reach == MemberState::Reach::Asking ||
               (one.isKnownToRun() && one.metrics.size() < 2 && !withoutMetrics.contains(one.endpoint));
    };
    const auto isScrapeAwaited = [this](const auto &one) {
        const auto probe = m_answers.probes.find(one.first);
        return one.second.isAsking && (probe == m_answers.probes.end() || !probe->second.isLate);
    };
    return !m_state.isCheckingEndpoints && !isInDoubt() && !m_handshakes.isWaiting() &&
           !m_counting.isActive() && !m_peerCertificates.isWaiting() &&
           std::ranges::none_of(m_answers.scrapes, isScrapeAwaited) &&
           std::ranges::none_of(m_state.members, isAwaited);
}

/// A number that changes when the members may have changed. Each such change is an entry in the raft log that
/// makes no revision.
double ClusterMonitor::membershipMark() const
{
    double mark = 0;
    for (const MemberState &one : m_state.members) {
        if (one.answers() && one.status->raftIndex > 0)
            mark += double(one.status->raftIndex) - double(one.status->position.value);
        else if (one.isKnownToRun() && !one.metrics.empty())
            mark += one.metrics.back().second.committed;
        else if (one.isUnreachable() || one.reach == MemberState::Reach::NeverStarted)
            return qQNaN(); // differs from every mark
    }
    return mark;
}

void ClusterMonitor::awaitAlarms(Call<std::vector<Alarm>> call)
{
    m_alarming = std::move(call).then(this, [this](const Result<std::vector<Alarm>> &alarms) {
        m_state.alarmsAskedAt = alarms ? steadyNow() : 0;
        if (alarms && std::exchange(m_answers.alarms, *alarms) != *alarms)
            concludeSoon();
    });
}

void ClusterMonitor::list()
{
    if (m_listing.isActive())
        return;
    m_listedMark = membershipMark();
    const MemberState *const substitute = m_state.find(m_state.substituteId);
    m_listing = m_sources.members.list(substitute ? substitute->endpoint : m_listSource)
                    .then(this, [this, sentAt = steadyNow()](Result<std::vector<Member>> members) {
                        m_state.listError = members ? std::nullopt : std::optional(members.error());
                        if (!members)
                            return;
                        m_state.listedAt = sentAt;
                        applyList(std::move(*members));
                    });
}

void ClusterMonitor::applyList(std::vector<Member> members)
{
    m_state.isProxy = std::ranges::count(members, quint64(0), &Member::id) > 0;
    if (m_state.isProxy)
        return concludeSoon();
    const bool isLeftAlone = m_state.isListed && m_state.members.size() > 1 && members.size() == 1;
    if (!setListedMembers(m_state, std::move(members)))
        return;
    m_state.leftAloneAt = isLeftAlone ? steadyNow() : 0;
    m_metrics.markDroppedMetricsDue();
    locateMembers(m_state, m_answers, m_sources.routes(), steadyNow());
    m_status.pollNewAddresses();
    conclude();
}

void ClusterMonitor::setMetricsAddresses(const QList<QUrl> &addresses)
{
    m_answers.metricsAddresses = addresses;
    readMetrics();
}

void ClusterMonitor::readMetrics()
{
    if (m_isWatched)
        m_metrics.scrapeAll();
}

std::map<QUrl, Error> ClusterMonitor::metricsErrors() const
{
    return m_metrics.errors();
}

void ClusterMonitor::concludeSoon()
{
    if (!m_soon.isActive())
        m_soon.start(10);
}

void ClusterMonitor::conclude()
{
    const auto overview = [this] {
        return std::tuple(m_state.members.size(), m_state.runningVoters().size(), m_state.leaderId,
                          m_state.alarms.size());
    };
    const auto before = overview();
    m_state.hasLogin = m_sources.hasLogin();
    m_state.isTunnelDown = m_sources.isTunnelDown();
    m_status.checkDeadlines();
    m_answers.handshakes = m_handshakes.results();

    const SessionRoutes routes = m_sources.routes();
    const QUrl listSource = markForeignEndpoints(m_state, m_answers, routes, m_sources.splitOff, steadyNow());
    if (std::exchange(m_listSource, listSource) != listSource) {
        m_listing.cancel();
        list();
    }
    drawConclusions(m_state, m_answers, routes, steadyNow());

    m_handshakes.check(handshakeAddresses(m_state, m_answers, routes));
    m_peerCertificates.checkDueMembers();
    countKeysIfDiverged();
    m_metrics.scrapeUnreadOrMarkedDue();
    askAuthentication();
    const MemberState *const leader = m_state.find(m_state.leaderId);
    if (overview() != before)
        logState(LogCategory::Monitor, this,
                 {m_state.runningVoters().size(), "voters of", m_state.members.size(), "members up, term",
                  leader && leader->status ? leader->status->term : 0, "alarms", m_state.alarms.size()});
    emit changed();
}

/// Asks once, and again each minute while somebody looks.
void ClusterMonitor::askAuthentication()
{
    using enum AuthenticationState;
    constexpr qint64 interval = 60'000; // milliseconds
    const QString endpoint = m_sources.endpointText();
    const bool hasMoved = std::exchange(m_state.endpoint, endpoint) != endpoint;
    m_state.showsCertificate = m_sources.showsCertificate();
    const bool isDue = hasMoved || !m_authenticationAskedAt ||
                       (m_isWatched && steadyNow() - *m_authenticationAskedAt > interval);
    if (!isDue || m_askingAuthentication.isActive() || !dependsOnAuthentication(m_state))
        return;
    m_authenticationAskedAt = steadyNow();
    if (m_state.authentication == Unknown)
        m_state.authentication = Asking;
    m_askingAuthentication =
        m_sources.isAuthenticationRequired().then(this, [this](const Result<bool> &isRequired) {
            m_state.authentication = !isRequired ? Unknown : *isRequired ? On : Off;
            concludeSoon();
        });
}

/// A count reads a member's whole index, so it is repeated only once a minute.
void ClusterMonitor::countKeysIfDiverged()
{
    if (!m_sources.countKeys || Divergence::of(m_state).members.empty()) {
        m_countedAt = 0;
        return;
    }
    if (m_countedAt != 0 && steadyNow() - m_countedAt < 60'000)
        return;
    m_countedAt = steadyNow();
    std::vector<MemberAddress> addresses;
    for (MemberState &one : m_state.members) {
        one.keyCount.reset();
        if (one.answers() && one.hasDirectEndpoint())
            addresses.push_back({one.directEndpoint(), one.member.id});
    }
    const auto count = [this, addresses](size_t index) {
        return m_sources.countKeys(addresses[index].endpoint)
            .transform([this, id = addresses[index].id](const Result<MemberState::KeyCount> &counted) {
                if (MemberState *const one = m_state.find(id); one && counted)
                    one->keyCount = *counted;
                return Result<void>();
            });
    };
    m_counting =
        forEachCall(addresses.size(), maxListedMembers, this, count).then(this, [this](const Result<void> &) {
            concludeSoon();
        });
}

/// Metrics that are a little late must not leave a gap.
void ClusterMonitor::recordWhenAnswered(int waitsLeft)
{
    if (waitsLeft > 0 && m_metrics.isAsking())
        QTimer::singleShot(pollTimes::answer, this, [this, waitsLeft] { recordWhenAnswered(waitsLeft - 1); });
    else
        record();
}

void ClusterMonitor::record()
{
    const qint64 now = steadyNow();
    for (MemberState &one : m_state.members) {
        const auto probe = m_answers.probes.find(one.endpoint);
        one.record(now, probe != m_answers.probes.end() && probe->second.isAsking);
        if (m_answers.hasSparseMetrics)
            one.fillMetricsInterval();
        while (one.history.front().time < now - historySpan)
            one.history.pop_front();
    }
    // If the page was opened during this round, the next reading still has to fill the gap.
    m_answers.hasSparseMetrics = !m_isWatched || !m_wasWatchedAtReading;
    m_state.quotaWarning = quotaWarning(m_state, now);
    emit recorded();
}

void ClusterMonitor::trust(const QUrl &address)
{
    m_trusted.insert(address);
    m_sources.maintenance.trust(address);
}

bool ClusterMonitor::isTrusted(const QUrl &address) const
{
    return m_trusted.contains(address) || m_sources.endpoints().contains(address);
}

void ClusterMonitor::compareHashes(bool skipsStuck)
{
    m_hashes.start(skipsStuck);
}

std::unique_ptr<SnapshotStream> ClusterMonitor::openSnapshot(const MemberState &member) const
{
    return m_sources.openSnapshot(member.directEndpoint());
}

void ClusterMonitor::markSnapshotSaved(quint64 memberId)
{
    if (MemberState *const one = m_state.find(memberId))
        one->snapshotAt = steadyNow();
    concludeSoon();
}

QUrl ClusterMonitor::endpointFor(const MemberChange &change) const
{
    const MemberState *const leader = m_state.find(m_state.leaderId);
    const bool isForLeader =
        change.kind == MemberChange::Kind::Promote || change.kind == MemberChange::Kind::MoveLeader;
    return isForLeader && leader && (leader->answers() || leader->reach == MemberState::Reach::Refuses)
               ? leader->endpoint
               : QUrl();
}

Call<void> ClusterMonitor::apply(const MemberChange &change)
{
    emit changeSent(change);
    return chained<void>(m_sources.members.change(change, endpointFor(change)), this,
                         [this, change](const Result<void> &result) {
                             if (!result && !result.error().mayHaveHappened())
                                 emit requestRefused();
                             refresh();
                             return result || !result.error().mayHaveHappened()
                                        ? answered<void>(result)
                                        : checkWhetherApplied(change, result.error(), 4);
                         });
}

Call<void> ClusterMonitor::setAlarm(const Alarm &alarm, bool isRaised)
{
    emit alarmSent(alarm, isRaised);
    return chained<void>(m_sources.maintenance.setAlarm(alarm, isRaised), this,
                         [this](const Result<void> &result) {
                             if (!result && !result.error().mayHaveHappened())
                                 emit requestRefused();
                             else
                                 listAlarms();
                             return answered<void>(result);
                         });
}

Call<void> ClusterMonitor::checkWhetherApplied(const MemberChange &change, const Error &error, int attempts)
{
    const Promise<bool> pause;
    QTimer::singleShot(pollTimes::tick, this, [pause] { pause.finish(true); });
    auto listing = chained<std::vector<Member>>(
        pause.call(), this, [this](const Result<bool> &) { return m_sources.members.list(); });
    return chained<void>(
        std::move(listing), this,
        [this, change, error, attempts](const Result<std::vector<Member>> &members) {
            if (change.kind == MemberChange::Kind::MoveLeader ? m_state.leaderId == change.id
                                                              : members && hasHappened(change, *members))
                return answered<void>({});
            return attempts > 1 ? checkWhetherApplied(change, error, attempts - 1) : answered<void>(error);
        });
}

} // namespace etcdscope
