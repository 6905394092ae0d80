// SPDX-License-Identifier: Apache-2.0
//
// How a ClusterMonitor turns the answers into a ClusterState.
#include "core/base/diagnosticlog.h"
#include "core/base/steadytime.h"
#include "core/cluster/checkup.h"
#include "core/cluster/clustermonitor.h"
#include "core/cluster/forecast.h"
#include "core/cluster/peerview.h"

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
    const auto overview = [this] {
        return std::tuple(m_state.members.size(), m_state.quorum().running, m_state.leaderId,
                          m_state.alarms.size());
    };
    const auto before = overview();
    m_state.hasLogin = m_sources.hasLogin();
    m_state.isTunnelDown = m_sources.isTunnelDown();
    m_state.isEndpointRefusing = m_state.needsLogin = false;
    findSilent();
    findLate();
    findTwins();
    findForeign();
    findReplacement();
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
        m_state.needsLogin |= probe.wantsLogin && probe.isHeard() && !m_state.hasLogin;
    }
    for (MemberState &one : m_state.members) {
        locate(one);
        if (m_state.listHidesLearners && !one.metrics.empty())
            one.member.isLearner = one.metrics.back().second.isLearner > 0;
    }
    findLeader();
    findSubstitute();
    askPeers();
    followMembers();
    checkHandshakes();
    findStrays();
    blameSmallerSide();
    compareMembers(m_state);
    for (const QUrl &address : scrapedAddresses()) {
        if (m_scrapes[address].sentAt == 0)
            scrape(address);
    }
    askAuthentication();
    const MemberState *const leader = m_state.find(m_state.leaderId);
    if (overview() != before)
        logState(LogCategory::Monitor, this,
                 {m_state.quorum().running, "voters of", m_state.members.size(), "members up, term",
                  leader && leader->status ? leader->status->term : 0, "alarms", m_state.alarms.size()});
    emit changed();
}

/// Brings the figures and the alarms up to date.
void ClusterMonitor::followMembers()
{
    const qint64 now = steadyNow();
    const MemberState *const leader = m_state.find(m_state.leaderId);
    m_state.alarms = m_askedAlarms;
    const qint64 metricsLife = 2 * readingInterval + (m_hasSparseMetrics ? DiskTrend::window() : 0);
    constexpr double muchSlower = 0.1; // seconds
    double fastest = qInf();
    for (const MemberState &one : m_state.members)
        fastest = one.answers() ? std::min(fastest, one.now[Figure::RoundTrip]) : fastest;
    for (MemberState &one : m_state.members) {
        if (one.reach != MemberState::Reach::Down && !one.metrics.empty() &&
            one.metrics.back().first < now - metricsLife)
            one.forgetMetrics();
        const auto scrape = m_scrapes.find(one.directEndpoint());
        one.lacksMetrics = one.isKnownToRun() && one.metrics.empty() && scrape != m_scrapes.end() &&
                           scrape->second.failures > 0;
        std::erase_if(one.outages, [now](qint64 moment) { return moment < now - MemberState::outageSpan; });
        if (one.reach == MemberState::Reach::Down)
            one.forgetActivity();
        if (!one.answers()) {
            one.now[Figure::Behind] = qQNaN();
            continue;
        }
        if (one.now[Figure::RoundTrip] > fastest + muchSlower)
            one.lateAt = one.answeredAt;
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
}

void ClusterMonitor::checkHandshakes()
{
    QSet<QUrl> addresses;
    for (const auto &[address, probe] : m_probes) {
        if (probe.isHeard() && !probe.isForeign && m_sources.configured.contains(address))
            addresses += address;
    }
    for (MemberState &one : m_state.members) {
        if (!one.isKnownToRun())
            continue;
        addresses += one.directEndpoint();
        const Handshake *const seen = m_handshakes.resultAt(one.directEndpoint());
        if (seen && !seen->error) {
            one.certificates = seen->certificates;
            m_state.clientCertificates = seen->clientCertificates;
        } else if (seen && one.directEndpoint() == one.ownEndpoint) {
            one.tlsError = seen->error;
            one.certificates.clear();
        }
    }
    m_handshakes.check(addresses);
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

/// Chooses the best address of a member: one that leads to it alone, and of those the session's own.
void ClusterMonitor::locate(MemberState &one) const
{
    using enum MemberState::Reach;
    const auto probeAt = [this](const QUrl &address) {
        const auto found = m_probes.find(address);
        return found == m_probes.end() ? nullptr : &found->second;
    };
    const auto reachAt = [&](const QUrl &address, bool isOwn, bool isOfSeveral) {
        const Probe *const probe = probeAt(address);
        if (!probe || probe->isForeign ||
            (probe->status || probe->memberId != 0 ? probe->memberId != one.member.id : !isOwn))
            return Unknown;
        if (probe->isSilent())
            return probe->memberId != 0 && !isOfSeveral ? Down : Unknown;
        if (probe->isIdle)
            return Asking;
        return probe->error ? Refuses : probe->status ? Answers : Asking;
    };
    const auto rankOf = [](MemberState::Reach reach, bool isOfSeveral) {
        constexpr std::array order{Answers, Refuses, Down, Asking, Unknown};
        return std::pair(std::ranges::find(order, reach) - order.begin(), isOfSeveral);
    };
    const QStringList urls = one.member.clientUrls.mid(0, maxUrls);
    const auto isOwnUrl = [this](const QString &url) { return m_state.advertisersOf(url) == 1; };
    const auto firstOwn = std::ranges::find_if(urls, isOwnUrl);
    const bool wasGone = one.reach == Down && one.error && one.error->kind == ErrorKind::Network;
    const qint64 lastAnswer = one.answeredAt;
    one.reach = Unknown;
    one.endpoint = m_sources.addressOf(firstOwn == urls.end() ? urls.value(0) : *firstOwn);
    one.isBalanced = false;
    one.ownEndpoint.clear();
    one.unreachableUrls.clear();
    const auto consider = [&](const QUrl &address, bool isOwn) {
        const bool isOfSeveral = isShared(address);
        const MemberState::Reach reach = reachAt(address, isOwn, isOfSeveral);
        if (rankOf(reach, isOfSeveral) < rankOf(one.reach, one.isBalanced)) {
            one.reach = reach;
            one.endpoint = address;
            one.isBalanced = isOfSeveral;
        }
        return reach;
    };
    for (const QUrl &address : m_sources.endpoints())
        consider(address, false);
    for (const QString &url : urls) {
        const QUrl address = m_sources.addressOf(url);
        const MemberState::Reach reach = consider(address, isOwnUrl(url));
        const bool isUntried = !address.isEmpty() && !m_probes.contains(address);
        if ((reach == Unknown || reach == Down) && !isUntried && (isOwnUrl(url) || firstOwn == urls.end()))
            one.unreachableUrls += url;
        if ((reach == Answers || reach == Refuses) && isOwnUrl(url) &&
            (one.ownEndpoint.isEmpty() || address == one.endpoint))
            one.ownEndpoint = address;
    }
    takeProbe(one, probeAt(one.endpoint));
    // Without metrics, only this shows a restart. While nobody answers, it may be this computer's network.
    if (wasGone && one.isKnownToRun() && one.processStart == 0 &&
        std::ranges::any_of(m_probes, [&](const auto &other) {
            return other.second.isHeard() && other.second.unansweredAt < lastAnswer;
        }))
        one.noteOutage(lastAnswer, one.answeredAt);
}

/// `probe` is that of the member's endpoint, or null.
void ClusterMonitor::takeProbe(MemberState &one, const Probe *probe) const
{
    using enum MemberState::Reach;
    one.error = probe ? probe->error : std::nullopt;
    one.unansweredAt = probe ? probe->unansweredAt : 0;
    one.tlsError.reset();
    if (!probe)
        return;
    if (isCertificateFault(one.error) && !isShared(one.endpoint)) {
        // An advertised address that has never worked from here may lead to an unrelated server. But these
        // causes come only after the CA was accepted.
        const TlsCause cause = one.error->tlsCause;
        if (cause == TlsCause::Expired || cause == TlsCause::NotYetValid ||
            (cause == TlsCause::WrongName && !m_sources.pinsServer) || probe->memberId == one.member.id ||
            m_sources.configured.contains(one.endpoint)) {
            one.tlsError = one.error;
            one.reach = Unknown; // its process runs
        }
    }
    if (!one.isKnownToRun() && probe->isLate && !one.metrics.empty() &&
        one.metrics.back().second.isDefragmenting > 0 &&
        one.metrics.back().first > steadyNow() - 3 * readingInterval)
        one.reach = Busy;
    if (one.isKnownToRun()) {
        one.answeredAt = probe->answeredAt;
        one.evidence.failingReads = probe->failingReads;
        one.evidence.areReadsRefused = probe->areReadsRefused;
        one.evidence.otherList = probe->otherList;
    }
    if (!one.answers())
        return;
    one.status = probe->status;
    one.now[Figure::RoundTrip] = probe->roundTrip;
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
    if (m_state.leaderId != 0 && m_state.leaderId != m_lastLeader) {
        if (const quint64 former = std::exchange(m_lastLeader, m_state.leaderId); former != 0)
            m_state.leaderChanges.push_back({now, former});
    }
    // A leader that restarts has to be replaced. Whether it does so too often is a finding of its own.
    std::erase_if(m_state.leaderChanges, [this, now](const LeaderChange &change) {
        const MemberState *const former = m_state.find(change.formerLeader);
        return change.time < now - 15 * 60'000 ||
               (former && std::ranges::any_of(former->outages, [&change](qint64 noticed) {
                    return noticed > change.time - 2 * readingInterval && noticed < change.time + 120'000;
                }));
    });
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
    const bool isBusy =
        std::ranges::count(m_state.members, MemberState::Reach::Busy, &MemberState::reach) > 0;
    m_state.substituteId = isLost && !isBusy && other != m_state.members.end() ? other->member.id : 0;
}

/// What the peers said before a member fell silent says nothing about that silence.
void ClusterMonitor::askPeers()
{
    using enum MemberState::Reach;
    const qint64 recent = steadyNow() - 3 * readingInterval;
    for (MemberState &one : m_state.members) {
        const auto probe = m_probes.find(one.endpoint);
        const bool wasExpected =
            probe != m_probes.end() && (one.reach == Down || m_sources.configured.contains(one.endpoint));
        one.peers = peerViewOf(m_state, one, std::max(recent, wasExpected ? probe->second.silentSince : 0));
    }
    for (MemberState &one : m_state.members) {
        if (one.reach == Unknown)
            judgeUnreached(one);
    }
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
    if (one.error && one.error->isOfEndpoint() && !one.tlsError && !isShared(one.endpoint) &&
        std::ranges::any_of(m_sources.configured, shouldAnswer)) {
        one.reach = Down;
        return;
    }
    if (one.peers == MemberState::Peers::Lost)
        one.reach = Down;
    else if (one.peers == MemberState::Peers::Connected || one.member.id == m_state.leaderId)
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
