// SPDX-License-Identifier: Apache-2.0
//
// How a ClusterMonitor turns the answers into a ClusterState.
#include "core/base/diagnosticlog.h"
#include "core/base/steadytime.h"
#include "core/cluster/checkup.h"
#include "core/cluster/clustermonitor.h"
#include "core/cluster/forecast.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

void ClusterMonitor::concludeSoon()
{
    if (!m_soon.isActive())
        m_soon.start(10);
}

/// Until there is a list, the members are those that answer.
void ClusterMonitor::addUnlisted(quint64 id, bool isLearner)
{
    if (m_state.isListed || m_state.isProxy || m_state.find(id) || m_state.members.size() >= maxMembers)
        return;
    m_state.members.emplace_back().member = {
        .id = id, .name = {}, .peerUrls = {}, .clientUrls = {}, .isLearner = isLearner};
    for (auto &[address, scrape] : m_scrapes) {
        if (scrape.memberId == id && scrape.error) // its metrics were dropped, because they had no member
            scrape.sentAt = 0;
    }
}

void ClusterMonitor::conclude()
{
    const qint64 now = steadyNow();
    const auto overview = [this] {
        return std::tuple(m_state.members.size(), m_state.quorum().running, m_state.leaderId,
                          m_state.alarms.size());
    };
    const auto before = overview();
    m_state.hasLogin = m_sources.hasLogin();
    m_state.isEndpointRefusing = false;
    findSilent();
    findTwins();
    findForeign();
    // The list may never come. One member that is cut off must not stand for all then.
    const bool takesAll =
        m_state.listError || !m_state.members.empty() || std::ranges::any_of(m_probes, [](const auto &one) {
            return one.second.status && one.second.status->leaderId == 0;
        });
    for (const auto &[address, probe] : m_probes) {
        if (probe.isForeign)
            continue;
        if (takesAll && (probe.status || probe.memberId != 0))
            addUnlisted(probe.memberId, probe.status && probe.status->isLearner);
        m_state.isEndpointRefusing |= probe.isRefused() && m_sources.endpoints().contains(address);
    }
    for (MemberState &one : m_state.members) {
        locate(one);
        if (m_state.listHidesLearners && !one.metrics.empty())
            one.member.isLearner = one.metrics.back().second.isLearner > 0;
    }
    findLeader();
    findSubstitute();

    const MemberState *const leader = m_state.find(m_state.leaderId);
    m_state.alarms = m_askedAlarms;
    const qint64 metricsLife = 2 * readingInterval + (m_hasSparseMetrics ? DiskTrend::window() : 0);
    for (MemberState &one : m_state.members) {
        if (one.reach != MemberState::Reach::Down && !one.metrics.empty() &&
            one.metrics.back().first < now - metricsLife)
            one.forgetMetrics();
        if (one.reach == MemberState::Reach::Unknown)
            judgeUnreached(one);
        if (one.reach == MemberState::Reach::Down)
            one.forgetActivity();
        if (!one.answers()) {
            one.now[Figure::Behind] = qQNaN();
            continue;
        }
        // An answer that was long on its way has an old index.
        if (!leader || !leader->answers() || one.appliedIndex() <= 0 ||
            (one.now[Figure::RoundTrip] - leader->now[Figure::RoundTrip]) * 1'000 > timeToAnswer)
            one.now[Figure::Behind] = qQNaN();
        else if (std::abs(leader->answeredAt - one.answeredAt) < timeToAnswer)
            one.now[Figure::Behind] =
                double(std::max<qint64>(leader->appliedIndex() - one.appliedIndex(), 0));
        for (const Alarm &alarm : one.status->alarms) {
            if (std::ranges::count(m_state.alarms, alarm) == 0 && m_state.alarms.size() < maxMembers)
                m_state.alarms.push_back(alarm);
        }
    }
    findStrays();
    blameSmallerSide();
    compareMembers(m_state);
    for (const QUrl &address : scrapedAddresses()) {
        if (m_scrapes[address].sentAt == 0)
            scrape(address);
    }
    askAuthentication();
    if (overview() != before)
        logState(LogCategory::Monitor, this,
                 {m_state.quorum().running, "voters of", m_state.members.size(), "members up, term",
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

/// Chooses the best address of a member. The session's own endpoints come first.
void ClusterMonitor::locate(MemberState &one) const
{
    using enum MemberState::Reach;
    const auto reachAt = [&](const QUrl &address, bool isAdvertised) {
        const auto found = m_probes.find(address);
        const Probe *const probe = found == m_probes.end() ? nullptr : &found->second;
        if (!probe || probe->isForeign ||
            (probe->status || probe->memberId != 0 ? probe->memberId != one.member.id : !isAdvertised))
            return Unknown;
        if (probe->error && !probe->isRefused())
            return probe->memberId != 0 ? Down : Unknown;
        if (probe->isIdle)
            return Asking;
        return probe->error ? Refuses : probe->status ? Answers : Asking;
    };
    constexpr std::array order{Answers, Refuses, Down, Asking, Unknown};
    one.reach = Unknown;
    one.endpoint = m_sources.addressOf(one.member.clientUrls.value(0));
    one.unreachableUrls.clear();
    const auto consider = [&](const QUrl &address, bool isAdvertised) {
        const MemberState::Reach reach = reachAt(address, isAdvertised);
        if (std::ranges::find(order, reach) < std::ranges::find(order, one.reach)) {
            one.reach = reach;
            one.endpoint = address;
        }
        return reach;
    };
    for (const QUrl &address : m_sources.endpoints())
        consider(address, false);
    for (const QString &url : one.member.clientUrls.mid(0, maxUrls)) {
        const QUrl address = m_sources.addressOf(url);
        const MemberState::Reach reach = consider(address, true);
        const bool isUntried = !address.isEmpty() && !m_probes.contains(address);
        if ((reach == Unknown || reach == Down) && !isUntried)
            one.unreachableUrls += url;
    }

    const auto probe = m_probes.find(one.endpoint);
    one.error = probe == m_probes.end() ? std::nullopt : probe->second.error;
    one.unansweredAt = probe == m_probes.end() ? 0 : probe->second.unansweredAt;
    if (one.hasInvalidCertificate())
        one.reach = Unknown; // its process runs
    if (one.isKnownToRun()) {
        one.answeredAt = probe->second.answeredAt;
        one.evidence.failingReads = probe->second.failingReads;
        one.evidence.areReadsRefused = probe->second.areReadsRefused;
        one.evidence.otherList = probe->second.otherList;
    }
    if (!one.answers())
        return;
    one.status = probe->second.status;
    one.now[Figure::RoundTrip] = probe->second.roundTrip;
    for (const auto &[figure, bytes] : {std::pair{Figure::DatabaseSize, one.status->databaseSize},
                                        {Figure::DatabaseInUse, one.status->databaseInUse},
                                        {Figure::Quota, one.status->quota}}) {
        if (bytes > 0)
            one.now[figure] = double(bytes);
    }
}

/// A member that is cut off may still name a former leader, or may count terms without one.
void ClusterMonitor::findLeader()
{
    quint64 term = 0;
    m_state.leaderId = 0;
    for (const MemberState &one : m_state.members) {
        // A learner never campaigns, so it does not notice that its leader is gone.
        const bool counts =
            one.answers() && one.status->leaderId != 0 && (!one.member.isLearner || !m_state.isListed);
        if (counts && one.status->term >= term) {
            term = one.status->term;
            m_state.leaderId = one.status->leaderId;
        }
    }
    const qint64 now = steadyNow();
    if (!m_state.find(m_lastLeader)) { // the changes were those of another cluster, or of a removed member
        m_lastLeader = 0;
        m_state.leaderChanges.clear();
    }
    if (m_state.leaderId != 0 && m_state.leaderId != m_lastLeader &&
        std::exchange(m_lastLeader, m_state.leaderId) != 0)
        m_state.leaderChanges.push_back(now);
    std::erase_if(m_state.leaderChanges, [now](qint64 moment) { return moment < now - 15 * 60'000; });
}

void ClusterMonitor::findSubstitute()
{
    const bool isLost = std::ranges::all_of(m_sources.endpoints(), [this](const QUrl &address) {
        const auto probe = m_probes.find(address);
        return probe != m_probes.end() && (probe->second.isSilent() || probe->second.isForeign);
    });
    const auto other = std::ranges::find_if(m_state.members, [](const MemberState &one) {
        return !one.member.isLearner && (one.answers() || one.reach == MemberState::Reach::Refuses);
    });
    m_state.substituteId = isLost && other != m_state.members.end() ? other->member.id : 0;
}

void ClusterMonitor::judgeUnreached(MemberState &one) const
{
    using enum MemberState::Reach;
    if (m_state.isListed && one.member.name.isEmpty()) {
        one.reach = NeverStarted;
        return;
    }
    // The peers of a frozen member stay connected to it. So silence counts where the network is no excuse: at
    // an endpoint that the user has given, or on the host of one.
    const auto shouldAnswer = [&one](const QUrl &given) {
        return given == one.endpoint ||
               (one.error->kind == ErrorKind::Timeout && given.host() == one.endpoint.host());
    };
    if (one.error && one.error->isOfEndpoint() && !one.hasInvalidCertificate() &&
        std::ranges::any_of(m_sources.configured, shouldAnswer)) {
        one.reach = Down;
        return;
    }
    const qint64 recent = steadyNow() - 3 * readingInterval;
    for (const MemberState &witness : m_state.members) {
        // Servers that do not name themselves do not name their peers either.
        if (witness.isKnownToRun() && !witness.metrics.empty() && witness.metrics.back().first > recent &&
            witness.metrics.back().second.memberId != 0 && one.reach != Hidden)
            one.reach = witness.metrics.back().second.activePeers.contains(one.member.id) ? Hidden : Down;
    }
    if (one.reach == Unknown && one.member.id == m_state.leaderId)
        one.reach = Hidden;
}

/// Metrics that are a little late must not leave a gap.
void ClusterMonitor::recordWhenAnswered(int waitsLeft)
{
    if (waitsLeft > 0 &&
        std::ranges::any_of(m_scrapes, [](const auto &one) { return one.second.call.isActive(); }))
        QTimer::singleShot(timeToAnswer, this, [this, waitsLeft] { recordWhenAnswered(waitsLeft - 1); });
    else
        record();
}

void ClusterMonitor::record()
{
    const qint64 now = steadyNow();
    for (MemberState &one : m_state.members) {
        const auto probe = m_probes.find(one.endpoint);
        one.record(now, probe != m_probes.end() && probe->second.call.isActive());
        if (m_hasSparseMetrics)
            one.fillMetricsInterval();
        while (one.history.front().time < now - historySpan)
            one.history.pop_front();
    }
    m_hasSparseMetrics = !m_isWatched;
    m_state.quotaWarning = quotaWarning(m_state, now);
    emit recorded();
}

} // namespace etcdscope
