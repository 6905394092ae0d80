// SPDX-License-Identifier: Apache-2.0
//
// How a ClusterMonitor finds out what is behind each address: whether it serves reads, and for which cluster.
#include "core/base/steadytime.h"
#include "core/cluster/clustermonitor.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace etcdscope {

/// Follows each status. A read counts as failed only when much later status requests have overtaken it, so a
/// slow link cannot fail it.
void ClusterMonitor::checkReads(const QUrl &address, Probe &probe)
{
    const MemberState *const one = m_state.find(probe.memberId);
    // Without a leader, a read would only make the reads of others wait longer for their error.
    const bool lacksLeader = probe.status && !probe.error && probe.status->leaderId == 0;
    if (probe.isSilent() || probe.isForeign || lacksLeader || (one && one->member.isLearner)) {
        probe.read.cancel();
        probe.failingReads = {};
        probe.readAt = 0;
        return;
    }
    if (probe.failingReads.since == 0 && probe.sentAt - probe.readAt < readingInterval - tickInterval / 2)
        return;
    // The status may have been long on its way, and the first read leaves only now.
    probe.failingReads.note(true, probe.failingReads.since == 0 ? steadyNow() : probe.sentAt);
    if (probe.read.isActive())
        return;
    probe.readAt = probe.sentAt;
    probe.read =
        m_sources.maintenance.probeRead(address).then(this, [this, &probe](const Result<void> &read) {
            // The v3 API waits for the read index before it checks the login, so its refusal is proof too.
            const bool wantsLogin = !read && read.error().kind == ErrorKind::Unauthenticated;
            const bool isDenied = wantsLogin || (!read && read.error().kind == ErrorKind::PermissionDenied);
            const bool isProof = read || (isDenied && read.error().grpcCode >= 0);
            probe.areReadsRefused = !isProof && (!read.error().mayPass() || read.error().isOfLearner());
            if (isProof || probe.areReadsRefused)
                probe.failingReads.note(false, isProof ? steadyNow() : 0);
            probe.hasServedReads |= bool(read);
            probe.wantsLogin = wantsLogin && probe.hasServedReads && !m_state.isV2;
            concludeSoon();
        });
}

/// Follows each status. The list at an address is read again only while it differs from the cluster's.
void ClusterMonitor::checkList(const QUrl &address, Probe &probe)
{
    if (!probe.answers()) {
        probe.listing.cancel();
        probe.otherList = {};
        return;
    }
    const auto compare = [this, &probe] {
        const auto idOf = [](const MemberState &one) { return one.member.id; };
        const bool isSame =
            probe.members &&
            (probe.members->empty() || !m_state.isListed || m_state.listError ||
             std::ranges::is_permutation(*probe.members, m_state.members, {}, &Member::id, idOf));
        probe.otherList.note(!isSame, probe.answeredAt);
        probe.otherList.isConfirmed &= probe.members.has_value();
        return isSame;
    };
    if ((compare() && !probe.isListDue) || probe.listing.isActive())
        return;
    probe.isListDue = false;
    probe.listing = m_sources.members.list(address).then(
        this, [this, &probe, compare](Result<std::vector<Member>> members) {
            // A learner cannot list the members, and some servers list them only for root.
            probe.members =
                members && members->size() <= maxMembers ? std::move(*members) : std::vector<Member>();
            compare();
            concludeSoon();
        });
}

void ClusterMonitor::findSilent()
{
    const LinkSpeed link = m_sources.link();
    // While the link is down, the session can fail over to an endpoint that was never measured.
    const auto inUse = m_probes.find(m_sources.endpoints().value(0));
    if (link.roundTrip > 0 || (inUse != m_probes.end() && inUse->second.isHeard()))
        m_state.link = link;
    m_state.link.isBusy = link.isBusy;

    const qint64 overdue =
        steadyNow() - (m_isWatched ? longestSilence : longestUnwatchedSilence) - linkAllowance();
    for (auto &[address, probe] : m_probes) {
        if (probe.call.isActive() && probe.sentAt < overdue) {
            probe.error = Error{.kind = ErrorKind::Timeout, .fate = RequestFate::MaybeSent};
            probe.unansweredAt = probe.sentAt;
        }
        if (!m_state.link.isRemote && probe.error && probe.error->kind == ErrorKind::Timeout &&
            m_sources.isBusy(address)) {
            probe.error.reset();
            probe.isIdle = true;
        }
    }
    m_state.link.isRemote ? excuseSilent() : retrySilent();
}

/// How long a remote link may delay the first answer on a new connection, in milliseconds. The fastest member
/// shows how long its queues are now.
qint64 ClusterMonitor::linkAllowance() const
{
    constexpr qint64 roundTrips = 4; // TCP, TLS 1.2 and the call
    if (!m_state.link.isRemote)
        return 0;
    double fastest = 0;
    for (const auto &[address, probe] : m_probes) {
        if (probe.answers() && (fastest == 0 || probe.roundTrip < fastest))
            fastest = probe.roundTrip;
    }
    return roundTrips * std::max<qint64>(m_state.link.roundTrip, qint64(fastest * 1'000));
}

/// A remote link that is full, down or new silences the members one after the other. So a silence is shown
/// only when all are silent, which blames none of them, or when testExcuse() has ruled out the link.
void ClusterMonitor::excuseSilent()
{
    bool isCutOff = !m_state.link.isBusy;
    for (auto &[address, probe] : m_probes) {
        if (probe.error && probe.error->kind != ErrorKind::Timeout &&
            probe.error->kind != ErrorKind::Network) {
            probe.excuse.reset();
        } else if (probe.error && !probe.isBlamed) {
            if (!probe.excuse)
                probe.excusedSince = probe.unansweredAt;
            checkReads(address, probe);
            probe.excuse = std::exchange(probe.error, std::nullopt);
            probe.isIdle = true;
        }
        const bool isAwaited = probe.call.isActive() && !probe.error && !probe.excuse;
        isCutOff &= !probe.isHeard() && !isAwaited;
    }
    for (auto &[address, probe] : m_probes) {
        if (!probe.excuse)
            continue;
        if (isCutOff || m_sources.isBusy(address)) {
            probe.excusedSince = steadyNow();
            probe.isRetried = false;
        }
        if (isCutOff) {
            probe.error = probe.excuse;
            probe.isIdle = false;
        } else {
            testExcuse(address, probe);
        }
    }
}

/// When another address answers a later question, this one gets a new connection. If that is overtaken too,
/// the member is at fault. A queue cannot cause that, because it keeps the order.
void ClusterMonitor::testExcuse(const QUrl &address, Probe &probe)
{
    const qint64 lead = probe.isRetried ? longestSilence + linkAllowance() : tickInterval / 2;
    const auto witness = std::ranges::find_if(m_probes, [&probe, lead](const auto &other) {
        return other.second.isHeard() && other.second.askedAt > probe.excusedSince + lead;
    });
    if (witness == m_probes.end())
        return;
    if (probe.isRetried && witness->second.unansweredAt < probe.excusedSince) {
        probe.error = std::exchange(probe.excuse, std::nullopt);
        probe.isIdle = false;
        probe.isBlamed = true;
        return;
    }
    m_sources.reconnect(address);
    probe.call.cancel();
    probe.isRetried = true;
    probe.excusedSince = steadyNow();
    ask(address);
}

/// When several members fall silent together, this computer's connections are the likelier cause. So they
/// count as down only if a new connection fails too, while another member answers.
void ClusterMonitor::retrySilent()
{
    QList<QUrl> silent;
    bool doesAnyAnswer = false;
    for (const auto &[address, probe] : m_probes) {
        doesAnyAnswer |= probe.isHeard();
        if (probe.isSilent() && probe.memberId != 0)
            silent += address;
    }
    const bool isBack = std::exchange(m_wasCutOff, !doesAnyAnswer) && doesAnyAnswer;
    if (!isBack && silent.size() < 2)
        return;
    for (const QUrl &address : std::as_const(silent)) {
        Probe &probe = m_probes[address];
        // The connection in use may carry a write, so it is kept until another one proves to work better.
        if (!doesAnyAnswer && address == m_sources.endpoints().value(0))
            continue;
        if (std::exchange(probe.isRetried, true) && !isBack)
            continue;
        m_sources.reconnect(address);
        probe.call.cancel();
        checkReads(address, probe);
        if (doesAnyAnswer) {
            probe.error.reset();
            probe.isIdle = true;
        }
        ask(address);
    }
}

/// When a member is late, its own metrics may say why. When it is silent, those of its peers may.
void ClusterMonitor::findLate()
{
    const qint64 now = steadyNow();
    for (auto &[address, probe] : m_probes) {
        const bool isLate = probe.error ? probe.error->kind == ErrorKind::Timeout
                                        : probe.call.isActive() &&
                                              now - probe.sentAt > timeToAnswer * 3 / 4 + linkAllowance() &&
                                              !m_state.link.isBusy;
        if (std::exchange(probe.isLate, isLate) != isLate && isLate && m_scrapes.contains(address))
            m_scrapes[address].sentAt = 0;
        if (!probe.isSilent()) {
            probe.silentSince = 0;
        } else if (probe.silentSince == 0) {
            probe.silentSince = now;
            if (probe.memberId != 0 || m_sources.configured.contains(address)) {
                for (auto &[other, scrape] : m_scrapes)
                    scrape.sentAt = 0;
            }
        }
    }
}

/// Separate servers with the same flags have the same IDs. Only their logs tell them apart.
void ClusterMonitor::findTwins()
{
    for (auto &entry : m_probes) {
        Probe &probe = entry.second;
        if (probe.status && probe.status->raftIndex >= probe.twinIndex) {
            probe.twin = {};
            probe.twinIndex = 0;
        }
        if (!probe.answers() || !m_sources.configured.contains(entry.first)) {
            probe.twin = {};
            continue;
        }
        qint64 highest = 0;
        for (const auto &[address, other] : m_probes) {
            if (other.answers() && other.memberId == probe.memberId && m_sources.configured.contains(address))
                highest = std::max(highest, other.status->raftIndex);
        }
        probe.twinIndex = probe.twin.since != 0 ? std::min(probe.twinIndex, highest) : highest;
        probe.twin.note(probe.status->raftIndex < probe.twinIndex, probe.answeredAt);
    }
}

/// Of several clusters, the board shows the one with the most members that answer, even if the session is
/// connected to another one. So the member that has split off gets the blame.
void ClusterMonitor::findForeign()
{
    const quint64 ownId = m_sources.clusterId();
    const QUrl inUse = m_sources.endpoints().value(0);
    const auto mayBeTwins = [](const Probe &one, const Probe &other) {
        return one.memberId == other.memberId && one.status && other.status &&
               one.status->raftIndex != other.status->raftIndex;
    };
    const auto differ = [&mayBeTwins](const Probe &one, const Probe &other) {
        return (mayBeTwins(one, other) && (one.twin.isConfirmed || other.twin.isConfirmed)) ||
               areDifferentClusters(one.view(), other.view());
    };
    const auto hasOwnId = [this, ownId](const auto &entry) {
        const Probe &probe = entry.second;
        return probe.answers() && !m_sources.splitOff.contains(entry.first) &&
               (ownId == 0 || probe.status->clusterId == 0 || probe.status->clusterId == ownId);
    };
    const bool doesOwnAnswer = std::ranges::any_of(m_probes, hasOwnId);

    QUrl best;
    std::tuple<qsizetype, size_t, bool> bestRank;
    for (const auto &entry : m_probes) {
        const auto &[address, probe] = entry;
        if (!hasOwnId(entry) && !(doesOwnAnswer && probe.answers() && m_sources.configured.contains(address)))
            continue;
        QSet<quint64> agreeing;
        for (const auto &other : m_probes) {
            if (other.second.answers() && !differ(probe, other.second))
                agreeing += other.second.memberId;
        }
        const std::tuple rank(agreeing.size(), probe.members ? probe.members->size() : 0, address == inUse);
        if (rank > bestRank) {
            best = address;
            bestRank = rank;
        }
    }

    const auto used = m_probes.find(inUse);
    const bool isUsable = used != m_probes.end() && hasOwnId(*used);
    for (auto &[address, probe] : m_probes) {
        const auto scrape = m_scrapes.find(address);
        const bool hasMetrics = scrape != m_scrapes.end() && scrape->second.memberId == probe.memberId &&
                                probe.error && probe.error->kind == ErrorKind::Timeout;
        const bool isThere = probe.answers() || probe.isRefused() || hasMetrics;
        probe.unlisted.note(isThere && m_state.isListed && probe.memberId != 0 &&
                                !m_state.find(probe.memberId),
                            hasMetrics ? steadyNow() : probe.answeredAt);
        // A member that starts anew with the same peer URL gets the same ID. Then only the login shows it.
        const bool isOtherAtLogin = probe.isRefused() && m_sources.foreignId(address) != 0;
        probe.isForeign = probe.answers() ? best.isEmpty() || differ(m_probes[best], probe)
                                          : probe.unlisted.isConfirmed || isOtherAtLogin;
        if (!probe.answers() || !probe.members || !isUsable)
            continue;
        if (probe.view().status.clusterId == ownId && differ(used->second, probe))
            m_sources.splitOff += address;
        else if (!mayBeTwins(used->second, probe))
            m_sources.splitOff -= address;
    }

    const QUrl source = used != m_probes.end() && used->second.isForeign ? best : QUrl();
    if (std::exchange(m_listSource, source) != source) {
        m_listing.cancel();
        list();
    }
}

/// The cluster is replaced, not split, if nothing of it answers and the endpoints agree on its successor.
void ClusterMonitor::findReplacement()
{
    const QList<QUrl> endpoints = m_sources.endpoints();
    QSet<quint64> ids;
    bool isOwnThere = false;
    bool isAtEndpoint = false;
    bool isLeaderless = false;
    for (const auto &[address, probe] : m_probes) {
        if (!probe.isHeard())
            continue;
        isOwnThere |= !probe.isForeign;
        isAtEndpoint |= endpoints.contains(address);
        isLeaderless |= probe.answers() && probe.status->leaderId == 0;
        ids += probe.answers() ? probe.status->clusterId : m_sources.foreignId(address);
    }
    ids -= 0;
    const bool isReplaced =
        !isOwnThere && isAtEndpoint && ids.size() == 1 && !ids.contains(m_sources.clusterId());
    m_state.replacementId = isReplaced ? *ids.cbegin() : 0;
    m_state.isRestoreFinished = isReplaced && !isLeaderless && m_sources.isExpected(m_state.replacementId);
}

void ClusterMonitor::findStrays()
{
    using enum MemberState::Reach;
    m_state.strays.clear();
    m_state.isCheckingEndpoints = false;
    const QList<QUrl> scraped = scrapedAddresses();
    // A silent endpoint may be another name for a member that is known to be down.
    const bool isAnyMissing = std::ranges::any_of(m_state.members, [this](const MemberState &one) {
        return one.reach == Down && !m_sources.configured.contains(one.endpoint);
    });
    for (const auto &[address, probe] : m_probes) {
        const bool isConfigured = m_sources.configured.contains(address);
        StrayEndpoint stray{.endpoint = address,
                            .isForeign = probe.isForeign,
                            .status = probe.answers() ? probe.status : std::nullopt,
                            .error = probe.error,
                            .time = std::max(probe.answeredAt, probe.unansweredAt)};
        // Without a status, the metrics have to say whose address it is.
        const auto scrape = m_scrapes.find(address);
        const bool awaitsMetrics = probe.error && probe.memberId == 0 && !probe.isLate &&
                                   scraped.contains(address) &&
                                   (scrape == m_scrapes.end() || scrape->second.sentAt == 0 ||
                                    (scrape->second.call.isActive() && scrape->second.failures == 0));
        const bool isAskedAgain = probe.isIdle && !m_state.find(probe.memberId);
        m_state.isCheckingEndpoints |= isConfigured && (stray.time == 0 || awaitsMetrics || isAskedAgain ||
                                                        (probe.unlisted.isSuspected() && !probe.isForeign));
        const auto owner = std::ranges::find(m_state.members, address, &MemberState::endpoint);
        // Where it is not certain whose certificate it is, the address is blamed.
        const bool isOfMember = std::ranges::count(m_state.members, address, &MemberState::ownEndpoint) > 0;
        if (const Handshake *const seen = m_handshakes.resultAt(address);
            seen && seen->error && !isOfMember) {
            m_state.strays.push_back({.endpoint = address, .error = seen->error, .time = stray.time});
            continue;
        }
        if (owner == m_state.members.end()) {
            const bool isDead = probe.isSilent() && !m_state.members.empty() &&
                                !m_state.find(probe.memberId) && !isAnyMissing && !awaitsMetrics;
            if (isConfigured &&
                (probe.isForeign || probe.unlisted.isConfirmed || isDead || isCertificateFault(probe.error)))
                m_state.strays.push_back(stray);
            continue;
        }
        // An advertised address such as localhost:2379 can lead to an unrelated server from here.
        const bool isOwnAddress = isConfigured || owner->reach == Down || probe.memberId == owner->member.id;
        if (probe.isForeign && isOwnAddress) {
            owner->reach = Down;
            owner->forgetActivity();
            stray.memberId = owner->member.id;
            m_state.strays.push_back(stray);
        }
    }
}

/// A larger cluster that refuses this session's login cannot be shown. But its metrics tell that the listed
/// members are the ones that have split off.
void ClusterMonitor::blameSmallerSide()
{
    const auto isOfLarger = [this](const StrayEndpoint &stray) {
        return stray.isForeign && !stray.status &&
               m_probes[stray.endpoint].peerCount >= m_state.members.size();
    };
    if (m_state.runningVoters().empty() || std::erase_if(m_state.strays, isOfLarger) == 0)
        return;
    for (const MemberState *one : m_state.runningVoters())
        m_state.strays.push_back({one->endpoint, one->member.id, true, one->status, {}, one->answeredAt});
}

} // namespace etcdscope
