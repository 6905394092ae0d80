// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/polling/statuspoller.h"

#include "core/base/steadytime.h"

#include <QElapsedTimer>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

bool mayChangeVerdict(const EndpointProbe &probe, const Result<MemberStatus> &status)
{
    if (!status)
        return !probe.error || probe.error->kind != status.error().kind;
    if (probe.error || !probe.status)
        return true;
    return probe.status->leaderId != status->leaderId || probe.status->alarms != status->alarms ||
           probe.status->databaseSize > status->databaseSize;
}

} // namespace

StatusPoller::StatusPoller(const ClusterSources &sources, const ClusterState &state, ClusterAnswers &answers)
    : m_sources(sources)
    , m_state(state)
    , m_answers(answers)
{
}

/// While the Cluster page is hidden, only the configured endpoints and one address per running member are
/// polled. Exceptions: a member reached through a load balancer, and a cluster without a leader.
bool StatusPoller::isPolledWhileHidden(const QUrl &address) const
{
    if (m_sources.configured.contains(address) || m_state.isLeaderless())
        return true;
    const auto isLocated = [](const MemberState &one) { return one.isKnownToRun() && !one.isBalanced; };
    const auto probe = m_answers.probes.find(address);
    const bool works = probe != m_answers.probes.end() && (!probe->second.error || probe->second.isRefused());
    if (const MemberState *owner = works ? m_state.find(probe->second.memberId) : nullptr;
        owner && isLocated(*owner))
        return owner->endpoint == address;
    const auto leadsThere = [&](const QString &url) { return m_sources.addressOf(url) == address; };
    return m_sources.endpoints().contains(address) ||
           std::ranges::any_of(m_state.members, [&](const MemberState &one) {
               return isLocated(one)
                          ? one.endpoint == address
                          : std::ranges::any_of(one.member.clientUrls.mid(0, maxMemberUrls), leadsThere);
           });
}

void StatusPoller::pollNewAddresses()
{
    pollAddresses([this](const QUrl &address) {
        const auto probe = m_answers.probes.find(address);
        return probe == m_answers.probes.end() || probe->second.isIdle;
    });
}

void StatusPoller::pollAddresses(const std::function<bool(const QUrl &)> &isDue)
{
    QList<QUrl> addresses = m_sources.endpoints() + m_sources.configured;
    for (const MemberState &one : m_state.members) {
        for (const QString &url : one.member.clientUrls.mid(0, maxMemberUrls))
            addresses += m_sources.addressOf(url);
    }
    addresses.removeAll(QUrl());
    const auto isGone = [&addresses](const auto &one) { return !addresses.contains(one.first); };
    std::erase_if(m_calls, isGone);
    std::erase_if(m_answers.probes, isGone);
    for (const QUrl &address : std::as_const(addresses)) {
        if (m_isWatched || isPolledWhileHidden(address)) {
            if (!isDue || isDue(address))
                requestStatus(address);
        } else if (const auto probe = m_answers.probes.find(address); probe != m_answers.probes.end()) {
            probe->second.isIdle = true;
        }
    }
}

void StatusPoller::requestStatus(const QUrl &address)
{
    EndpointProbe &probe = m_answers.probes[address];
    if (std::exchange(probe.isAsking, true))
        return;
    QElapsedTimer clock;
    clock.start();
    probe.sentAt = steadyNow();
    m_calls[address].status =
        m_sources.maintenance.probe(address).then(this, [this, address, clock](Result<MemberStatus> status) {
            storeStatus(address, std::move(status), double(clock.nsecsElapsed()) / 1e9);
        });
}

void StatusPoller::storeStatus(const QUrl &address, Result<MemberStatus> status, double roundTrip)
{
    EndpointProbe &probe = m_answers.probes[address];
    probe.isAsking = false;
    const bool wasIdle = std::exchange(probe.isIdle, false);
    const bool isNews = wasIdle || mayChangeVerdict(probe, status);
    probe.error = status ? std::nullopt : std::optional(status.error());
    if (status || probe.isRefused()) {
        probe.askedAt = probe.sentAt;
        probe.answeredAt = steadyNow();
        probe.isRetried = probe.isBlamed = false;
        probe.excuse.reset();
    } else {
        probe.unansweredAt = probe.sentAt;
        // Reconnect after a timeout. Only the session's active connection is pinged, and so recovers itself.
        if (status.error().kind == ErrorKind::Timeout && address != m_sources.endpoints().value(0))
            m_sources.reconnect(address);
        if (isNews && probe.memberId != 0)
            emit memberStoppedAnswering();
    }
    if (status) {
        if (probe.status && status->raftIndex < probe.status->raftIndex && status->memberId == probe.memberId)
            m_answers.lastLeaderId = 0; // a lower raft index means a restore, which is no leader change
        if (isNews || probe.memberId != status->memberId || probe.status->term != status->term)
            probe.isListDue = true;
        m_answers.detectLoadBalancer(address, probe.memberId, status->memberId, m_state);
        probe.memberId = status->memberId;
        probe.roundTrip = roundTrip;
        // On a remote or busy link, a late answer says nothing about the member.
        if (const LinkSpeed link = m_sources.link(); link.isRemote || link.isBusy)
            probe.recentAnswers = {};
        else
            probe.recentAnswers.add(roundTrip);
        probe.status = std::move(*status);
    }
    sendTestReadIfDue(address, probe);
    checkMemberListAt(address, probe);
    if (!isNews)
        return;
    if (const auto scrape = m_answers.scrapes.find(address); scrape != m_answers.scrapes.end())
        scrape->second.sentAt = 0;
    // If the member list is being reread, emit only when it arrives: it shows which cluster the member is in.
    if (!probe.members || !m_calls[address].listing.isActive())
        emit memberStatusChanged();
}

/// Runs after each status answer, and sends a test read when one is due. The read counts as failed only if
/// status requests that were sent much later are answered first. So a slow link cannot make it fail.
void StatusPoller::sendTestReadIfDue(const QUrl &address, EndpointProbe &probe)
{
    const MemberState *const one = m_state.find(probe.memberId);
    // Send no read without a leader. It would only make other clients' reads wait longer for their error.
    const bool lacksLeader = probe.status && !probe.error && probe.status->leaderId == 0;
    const bool isLearner = one && one->member.isLearner;
    if (probe.isSilent() || probe.isForeign || lacksLeader || isLearner) {
        m_calls[address].read.cancel();
        probe.failingReads = {};
        probe.readAt = 0;
        return;
    }
    // A member that falls behind may hang, so it gets its next read at once.
    const bool mayHang = one && one->evidence.stalled.isSuspected();
    if (probe.failingReads.since == 0 && !mayHang &&
        probe.sentAt - probe.readAt < pollTimes::reading - pollTimes::tick / 2)
        return;
    // Count the read as failing until it is answered. The timing starts now, as `sentAt` may be long ago.
    probe.failingReads.recordPresence(true, probe.failingReads.since == 0 ? steadyNow() : probe.sentAt);
    if (m_calls[address].read.isActive())
        return;
    probe.readAt = probe.sentAt;
    m_calls[address].read =
        m_sources.maintenance.probeRead(address).then(this, [this, &probe](const Result<void> &read) {
            // A denied v3 read also proves that reads work: etcd checks the login only after the quorum.
            const bool wantsLogin = !read && read.error().kind == ErrorKind::Unauthenticated;
            const bool isDenied = wantsLogin || (!read && read.error().kind == ErrorKind::PermissionDenied);
            const bool isProof = read || (isDenied && read.error().grpcCode >= 0);
            probe.areReadsRefused = !isProof && (!read.error().mayPass() || read.error().isOfLearner());
            if (isProof || probe.areReadsRefused)
                probe.failingReads.recordPresence(false, isProof ? steadyNow() : 0);
            probe.hasServedReads |= bool(read);
            probe.wantsLogin = wantsLogin && probe.hasServedReads && !m_state.isV2;
            emit memberStatusChanged();
        });
}

/// Runs after each status answer. It reads the member list at this address when the status has changed, and
/// for as long as that list differs from the cluster's.
void StatusPoller::checkMemberListAt(const QUrl &address, EndpointProbe &probe)
{
    if (!probe.answers()) {
        m_calls[address].listing.cancel();
        probe.otherList = {};
        return;
    }
    const auto compare = [this, &probe] {
        const auto idOf = [](const MemberState &one) { return one.member.id; };
        const bool lacksClusterList = !m_state.isListed || m_state.listError;
        const bool isSame = probe.members && (probe.members->empty() || lacksClusterList ||
                                              std::ranges::is_permutation(*probe.members, m_state.members, {},
                                                                          &Member::id, idOf));
        probe.otherList.recordPresence(!isSame, probe.answeredAt);
        probe.otherList.isConfirmed &= probe.members.has_value();
        return isSame;
    };
    if ((compare() && !probe.isListDue) || m_calls[address].listing.isActive())
        return;
    probe.isListDue = false;
    m_calls[address].listing = m_sources.members.list(address).then(
        this, [this, &probe, compare](Result<std::vector<Member>> members) {
            // An empty list means unknown: a learner cannot list members, and some servers only let root.
            probe.members =
                members && members->size() <= maxListedMembers ? std::move(*members) : std::vector<Member>();
            compare();
            emit memberStatusChanged();
        });
}

void StatusPoller::checkDeadlines()
{
    markOverdueRequests();
    markLateAndSilent();
}

void StatusPoller::markOverdueRequests()
{
    const LinkSpeed link = m_sources.link();
    // Keep the old link speed if the session has failed over to an unmeasured endpoint that is silent too.
    const auto inUse = m_answers.probes.find(m_sources.endpoints().value(0));
    if (link.roundTrip > 0 || (inUse != m_answers.probes.end() && inUse->second.hasAnsweredOrDeniedAccess()))
        m_answers.link = link;
    m_answers.link.isBusy = link.isBusy;

    const qint64 overdue =
        steadyNow() - (m_isWatched ? longestSilence : longestUnwatchedSilence) - extraTimeoutForRemoteLink();
    // A link that breaks in the middle of a round leaves some requests unanswered one round before the
    // others. So while no address has answered the next round either, wait for all of them.
    const auto isWaiting = [now = steadyNow()](const auto &one) {
        return one.second.isAsking && one.second.sentAt < now - pollTimes::answer * 3 / 4;
    };
    const bool mayBeOurLink =
        std::ranges::all_of(
            m_answers.probes,
            [&](const auto &one) { return isWaiting(one) || !one.second.hasAnsweredOrDeniedAccess(); }) &&
        std::ranges::any_of(m_answers.probes, [&](const auto &one) {
            return isWaiting(one) && !one.second.error && one.second.sentAt >= overdue;
        });
    for (auto &[address, probe] : m_answers.probes) {
        if (probe.isAsking && probe.sentAt < overdue - (mayBeOurLink && !probe.error ? pollTimes::tick : 0)) {
            probe.error = Error{.kind = ErrorKind::Timeout, .fate = RequestFate::MaybeSent};
            probe.unansweredAt = probe.sentAt;
        }
        if (!m_answers.link.isRemote && probe.error && probe.error->kind == ErrorKind::Timeout &&
            m_sources.isBusy(address)) {
            probe.error.reset();
            probe.isIdle = true;
        }
    }
    m_answers.link.isRemote ? deferErrorsOfRemoteLink() : retrySilent();
}

/// The extra time that a remote link needs for the first answer on a new connection, in milliseconds. The
/// round trip to the fastest member is used, because it includes the link's current queueing delay.
qint64 StatusPoller::extraTimeoutForRemoteLink() const
{
    constexpr qint64 roundTrips = 4; // a new connection needs 1 for TCP, 2 for TLS 1.2 and 1 for the call
    if (!m_answers.link.isRemote)
        return 0;
    double fastest = 0;
    for (const auto &[address, probe] : m_answers.probes) {
        if (probe.answers() && (fastest == 0 || probe.roundTrip < fastest))
            fastest = probe.roundTrip;
    }
    return roundTrips * std::max<qint64>(m_answers.link.roundTrip, qint64(fastest * 1'000));
}

void StatusPoller::reconnect(const QUrl &address, EndpointProbe &probe)
{
    m_sources.reconnect(address);
    m_calls[address].status.cancel();
    probe.isAsking = false;
}

/// Holds back timeouts and network errors: a busy or broken link to a remote cluster makes its members fail
/// one by one. They are reported once checkDeferredError() rules out the link, or if all are silent.
void StatusPoller::deferErrorsOfRemoteLink()
{
    bool isCutOff = !m_answers.link.isBusy;
    for (auto &[address, probe] : m_answers.probes) {
        if (probe.error && probe.error->kind != ErrorKind::Timeout &&
            probe.error->kind != ErrorKind::Network) {
            probe.excuse.reset();
        } else if (probe.error && !probe.isBlamed) {
            if (!probe.excuse)
                probe.excusedSince = probe.unansweredAt;
            sendTestReadIfDue(address, probe);
            probe.excuse = std::exchange(probe.error, std::nullopt);
            probe.isIdle = true;
        }
        const bool isAwaited = probe.isAsking && !probe.error && !probe.excuse;
        isCutOff &= !probe.hasAnsweredOrDeniedAccess() && !isAwaited;
    }
    for (auto &[address, probe] : m_answers.probes) {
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
            checkDeferredError(address, probe);
        }
    }
}

/// Decides whether the member or our network link causes a held-back timeout. If another address answers a
/// later request, this one is retried on a new connection. If that happens again, the member is at fault: a
/// merely congested link would keep the answers in order.
void StatusPoller::checkDeferredError(const QUrl &address, EndpointProbe &probe)
{
    const qint64 lead = probe.isRetried ? longestSilence + extraTimeoutForRemoteLink() : pollTimes::tick / 2;
    const auto witness = std::ranges::find_if(m_answers.probes, [&probe, lead](const auto &other) {
        return other.second.hasAnsweredOrDeniedAccess() && other.second.askedAt > probe.excusedSince + lead;
    });
    if (witness == m_answers.probes.end())
        return;
    if (probe.isRetried && witness->second.unansweredAt < probe.excusedSince) {
        probe.error = std::exchange(probe.excuse, std::nullopt);
        probe.isIdle = false;
        probe.isBlamed = true;
        return;
    }
    reconnect(address, probe);
    probe.isRetried = true;
    probe.excusedSince = steadyNow();
    requestStatus(address);
}

/// When several members fall silent together, this computer's connections are the likelier cause. So they
/// count as down only if a new connection fails too, while another member answers.
void StatusPoller::retrySilent()
{
    QList<QUrl> silent;
    bool doesAnyAnswer = false;
    for (const auto &[address, probe] : m_answers.probes) {
        doesAnyAnswer |= probe.hasAnsweredOrDeniedAccess();
        if (probe.isSilent() && probe.memberId != 0)
            silent += address;
    }
    const bool isBack = std::exchange(m_wasCutOff, !doesAnyAnswer) && doesAnyAnswer;
    if (!isBack && silent.size() < 2)
        return;
    for (const QUrl &address : std::as_const(silent)) {
        EndpointProbe &probe = m_answers.probes[address];
        // Keep the session's active connection until another address answers, because it may carry a write.
        if (!doesAnyAnswer && address == m_sources.endpoints().value(0))
            continue;
        if (std::exchange(probe.isRetried, true) && !isBack)
            continue;
        reconnect(address, probe);
        sendTestReadIfDue(address, probe);
        if (doesAnyAnswer) {
            probe.error.reset();
            probe.isIdle = true;
        }
        requestStatus(address);
    }
}

/// Marks addresses as late or silent. To find out why, it schedules a read of the metrics: a late member's
/// own, or those of all members when one falls silent.
void StatusPoller::markLateAndSilent()
{
    const qint64 now = steadyNow();
    for (auto &[address, probe] : m_answers.probes) {
        const bool isLate =
            probe.error ? probe.error->kind == ErrorKind::Timeout
                        : probe.isAsking &&
                              now - probe.sentAt > pollTimes::answer * 3 / 4 + extraTimeoutForRemoteLink() &&
                              !m_answers.link.isBusy;
        if (std::exchange(probe.isLate, isLate) != isLate && isLate && m_answers.scrapes.contains(address))
            m_answers.scrapes[address].sentAt = 0;
        if (!probe.isSilent()) {
            probe.silentSince = 0;
        } else if (probe.silentSince == 0) {
            probe.silentSince = now;
            if (probe.memberId != 0 || m_sources.configured.contains(address)) {
                for (auto &[other, scrape] : m_answers.scrapes)
                    scrape.sentAt = 0;
            }
        }
    }
}

} // namespace etcdscope
