// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/findings.h"

#include "core/cluster/health/checkup.h"
#include "core/cluster/health/clockdrift.h"
#include "core/cluster/health/divergence/divergence.h"
#include "core/cluster/health/figurefindings.h"
#include "core/cluster/health/members/peerview.h"
#include "core/cluster/health/members/quorum.h"

#include <QHash>
#include <QStringList>

#include <algorithm>
#include <set>

namespace etcdscope {

namespace {

class Examination final
{
    using enum ClusterFinding::Kind;
    using enum Severity;
    using Reach = MemberState::Reach;

public:
    Examination(const ClusterState &state, const QDateTime &now)
        : m_state(state)
        , m_graph(state.graph())
        , m_now(now)
    {
    }

    std::vector<ClusterFinding> run()
    {
        if (m_state.replacementId != 0)
            return {{m_state.isRestoreFinished ? Restored : Replaced}};
        if (m_state.isProxy)
            return {{Proxy}};
        addresses();
        const bool isAsking = count(Reach::Asking) > 0 || (!m_state.isListed && !m_state.listError);
        if (count(Reach::Answers) + count(Reach::Refuses) + count(Reach::Busy) == 0 && !isAsking &&
            std::ranges::none_of(m_state.members, &MemberState::hangs) && !m_state.isEndpointRefusing &&
            (!m_state.listError || m_state.listError->isOfEndpoint() || m_state.listError->mayPass())) {
            std::erase_if(m_found, [](const ClusterFinding &one) { return one.kind == EndpointStrays; });
            add(true, m_state.isTunnelDown ? TunnelDown : NothingAnswers);
            return m_found;
        }
        quorum();
        links();
        cluster();
        data();
        settings();
        for (const MemberState &one : m_state.members) {
            reach(one);
            symptoms(one);
            if (one.isKnownToRun())
                addFigureFindings(m_found, one);
            if (one.answers())
                errors(one);
        }
        addHighQuotaUse(m_found, m_state);
        addCheckUp(m_found, m_state, m_now);
        std::ranges::stable_sort(m_found, {},
                                 [](const ClusterFinding &one) { return std::pair(one.severity, one.kind); });
        return m_found;
    }

private:
    [[nodiscard]] qsizetype count(Reach reach) const
    {
        return std::ranges::count(m_state.members, reach, &MemberState::reach);
    }
    void add(bool isSo, const ClusterFinding &finding)
    {
        if (isSo)
            m_found.push_back(finding);
    }
    void add(bool isSo, ClusterFinding::Kind kind, quint64 memberId = 0, double figure = 0,
             const QString &words = {})
    {
        add(isSo, {.kind = kind, .memberId = memberId, .figure = figure, .words = words});
    }

    void addresses()
    {
        const auto own = std::ranges::find_if(m_state.members,
                                              [](const MemberState &one) { return one.status.has_value(); });
        for (const StrayEndpoint &stray : m_state.strays) {
            const bool hasOtherId = stray.status && own != m_state.members.end() &&
                                    stray.status->clusterId != own->status->clusterId;
            add(true, {.kind = stray.isForeign                   ? Split
                               : isCertificateFault(stray.error) ? CertificateInvalid
                                                                 : EndpointStrays,
                       .memberId = stray.memberId,
                       .words = hasOtherId ? QString::number(stray.status->clusterId, 16) : QString(),
                       .endpoint = stray.endpoint});
        }
        for (const MemberState &one : m_state.members)
            add(one.tlsError.has_value(), CertificateInvalid, one.member.id);
    }

    void symptoms(const MemberState &one)
    {
        const quint64 id = one.member.id;
        const MemberEvidence &evidence = one.evidence;
        const bool doesAnyServe = std::ranges::any_of(m_state.runningVoters(), [](const MemberState *voter) {
            return !voter->evidence.failingReads.isConfirmed;
        });
        add(one.hangs(), one.hasHangingDisk() ? DiskHangs : NoProgress, id);
        add((evidence.otherLeader.isConfirmed && !evidence.isStale) || isCutOffLearner(one), CutOff, id);
        // Only the metrics name a member that refuses its status. A balancer can take them from another one.
        const bool isCertain = one.answers() || one.ownEndpoint == one.endpoint ||
                               (m_state.runningVoters().size() > 1 && !one.isBalanced);
        add(evidence.failingReads.isConfirmed, {.kind = ReadsFail,
                                                .severity = doesAnyServe ? Warning : Critical,
                                                .memberId = isCertain ? id : 0,
                                                .endpoint = isCertain ? QUrl() : one.endpoint});
        add(evidence.stalled.isConfirmed && one.hang != MemberState::Hang::Unexplained, Stalled, id);
        add(evidence.otherList.isConfirmed, ListDiffers, id);
        add(one.isKnownToRun() && one.metrics.size() > 1 && one.disk.isConfirmed(), SlowDisk, id,
            one.disk.p99);
        const double drift = clockDriftOf(m_state, one);
        if (drift != 0) // the others may share a wrong time source
            add(true, ClockDrift, hasThisComputersTime(one) ? 0 : id, drift, one.member.name);
    }

    void data()
    {
        const Divergence divergence = Divergence::of(m_state);
        std::set<std::pair<ClusterFinding::Kind, quint64>> found;
        for (const quint64 id : divergence.members) {
            if (m_state.find(id)->evidence.diverged.isConfirmed)
                found.emplace(Diverged, divergence.hasMajority ? id : 0);
            if (hasMinorityHash(m_state, id))
                found.emplace(HashesDiffer, divergence.hasMajority ? id : 0);
        }
        for (const auto &[kind, id] : found)
            add(true, kind, id);
    }

    /// A learner goes on naming its leader, so only their link shows that it is cut off.
    [[nodiscard]] bool isCutOffLearner(const MemberState &one) const
    {
        const auto broken = m_state.brokenLinks.find(std::minmax(one.member.id, m_state.leaderId));
        return one.member.isLearner && broken != m_state.brokenLinks.end() &&
               broken->second.symptom.isConfirmed && broken->second.link.state == ClusterGraph::State::Down;
    }

    void quorum()
    {
        const Quorum now = quorumOf(m_graph);
        const int missing = int(m_state.missingVoters().size());
        const bool isLeaderless = m_state.isLeaderless();
        // The members are listed with the login, so a list shows that the session is still signed in.
        const bool cannotSignIn =
            isLeaderless && m_state.hasLogin &&
            (m_state.listError ? m_state.listError->mayPass() && !m_state.listError->isOfLearner()
                               : !m_state.isListed);
        add(cannotSignIn, NoSignIn);
        add(isLeaderless && (m_state.isListed || !cannotSignIn),
            m_state.isListed && now.voters - missing < now.votesNeeded() ? NoQuorum : NoLeader);
        add(m_state.needsLogin, LoginRequired);
        add(m_state.substituteId != 0, EndpointLost, m_state.substituteId);
        const bool areAllBusy = count(Reach::Busy) > 0 && count(Reach::Busy) == std::ssize(m_state.members);
        add(m_state.listError && !cannotSignIn && !areAllBusy, NotListed);
        add(m_state.mayHideLearners(), HiddenLearners);
        if (!m_state.isListed)
            return;
        // A link between two followers has a finding of its own, which names the risk.
        const bool isAnyCutOff = std::ranges::any_of(m_state.members, [](const MemberState &one) {
            return !one.member.isLearner && one.evidence.otherLeader.isConfirmed;
        });
        if (!isLeaderless && (now.writes == Prediction::No || m_state.stalledWrites.isConfirmed))
            add(true, WritesFail);
        else if (!isLeaderless && (missing > 0 || isAnyCutOff))
            add((missing > 0 && now.writes != Prediction::Yes) ||
                    !votersWhoseStopGives(m_graph, Prediction::No).empty(),
                QuorumAtRisk);
        add(now.voters == 1, SingleVoter);
        if (now.voters % 2 == 0 && missing == 0 && !m_state.mayHideLearners())
            add(true, now.voters == 2 ? TwoVoters : EvenVoters);
    }

    void links()
    {
        std::set<quint64> unreachable;
        for (const auto &[ends, broken] : m_state.brokenLinks) {
            const ClusterGraph::Link &link = broken.link;
            if (!broken.symptom.isConfirmed)
                continue;
            if (link.unreachable != 0)
                add(unreachable.insert(link.unreachable).second, PeerUrlUnreachable, link.unreachable);
            else if (link.state == ClusterGraph::State::Down && !isCutOffFromLeader(link))
                add(true, {.kind = LinkDown, .link = ends});
        }
    }

    /// The finding CutOff already tells of this link.
    [[nodiscard]] bool isCutOffFromLeader(const ClusterGraph::Link &link) const
    {
        return link.touches(m_state.leaderId) &&
               std::ranges::any_of(m_state.members, [&](const MemberState &one) {
                   return link.touches(one.member.id) &&
                          (one.evidence.otherLeader.isConfirmed || isCutOffLearner(one));
               });
    }

    void cluster()
    {
        for (const Alarm &alarm : m_state.alarms)
            add(true, {alarm.kind == "NOSPACE"   ? NoSpace
                       : alarm.kind == "CORRUPT" ? Corrupt
                                                 : MemberError,
                       Critical, alarm.memberId, 0, QString::fromUtf8(alarm.kind)});
        if (const std::optional<QuotaForecast> &soon = m_state.quotaWarning)
            add(std::ranges::count(m_state.alarms, QByteArray("NOSPACE"), &Alarm::kind) == 0,
                {.kind = FillsUp,
                 .memberId = soon->memberId,
                 .figure = soon->secondsLeft,
                 .rate = soon->bytesPerSecond});
        add(m_state.leaderChanges.size() >= alertLimits::leaderChanges, LeaderChanges, 0,
            double(m_state.leaderChanges.size()));

        const std::map<quint64, double> slowPeers = slowPeersOf(m_state);
        for (const auto &[id, p99] : slowPeers)
            add(true, SlowPeers, id, p99);
        for (const MemberState &one : m_state.members) {
            const int late = repeatedLateAnswersOf(m_state, one);
            add(late > 0 && !slowPeers.contains(one.member.id),
                {.kind = SlowPeers, .memberId = one.member.id, .lateAnswers = late});
        }
    }

    /// Where the members should be alike, or should differ.
    void settings()
    {
        QStringList versions;
        std::set<int> minorVersions;
        std::set<double> quotas;
        QHash<QString, quint64> owners; // of addresses
        const auto isOwn = [this](const QString &url) { return m_state.advertisersOf(url) == 1; };
        for (const MemberState &one : m_state.members) {
            if (one.answers() && !one.status->version.isEmpty()) {
                versions += QString::fromUtf8(one.status->version);
                minorVersions.insert(QVersionNumber::fromString(versions.back()).minorVersion());
            }
            if (one.isKnownToRun() && one.now[Figure::Quota] > 0)
                quotas.insert(one.now[Figure::Quota]);
            // Beside an address of its own, a member may advertise that of a Service or a load balancer.
            const Member &member = one.member;
            const bool hasOwn = std::ranges::any_of(member.clientUrls, isOwn);
            for (const QString &url : member.peerUrls + (hasOwn ? QStringList() : member.clientUrls)) {
                add(owners.value(url, member.id) != member.id, SharedAddress, member.id, 0, url);
                owners.insert(url, member.id);
            }
        }
        add(quotas.size() > 1, QuotasDiffer);
        versions.removeDuplicates();
        const QVersionNumber target = m_state.downgradeTarget();
        const bool isDowngrading = !target.isNull() || m_state.isHeldAtOlderVersion();
        const bool mayEndUpgrade =
            target.isNull() &&
            std::ranges::any_of(m_state.members, [](const MemberState &one) { return !one.outages.empty(); });
        add(isDowngrading, {Downgrade, mayEndUpgrade ? Note : Warning, 0, 0, target.toString()});
        if (!isDowngrading && versions.size() > 1) {
            const bool skipsVersion = *minorVersions.rbegin() - *minorVersions.begin() > 1;
            add(true, {VersionsDiffer, skipsVersion ? Warning : Note, 0, 0, versions.join(u", ")});
        }
    }

    void reach(const MemberState &one)
    {
        const quint64 id = one.member.id;
        if (m_state.strayOf(id) || one.tlsError)
            return;
        add(one.outages.size() >= alertLimits::outages, CrashLoop, id, double(one.outages.size()));
        constexpr qint64 together = 70'000; // the metrics, which show a restart, may be read once a minute
        add(m_state.leftAloneAt != 0 && one.restartedAt != 0 &&
                std::abs(one.restartedAt - m_state.leftAloneAt) < together,
            MembersDropped, id);
        add(one.reach == Reach::Busy, Defragmenting, id);
        add(one.isUnreachable() && !one.hangs(), MemberDown, id);
        add(one.reach == Reach::NeverStarted, NeverStarted, id);
        // NotListed tells of a refused login, once for all members.
        const bool isSignedOut =
            m_state.hasLogin && m_state.listError && m_state.listError->kind == ErrorKind::Unauthenticated;
        add(one.reach == Reach::Refuses && !isSignedOut, Refused, id);
        add(one.reach == Reach::Hidden || one.reach == Reach::Unknown, NotReached, id);
        add(one.member.isLearner && m_state.progressOf(one) >= 0.9 && !isCutOffLearner(one) &&
                !one.evidence.stalled.isConfirmed,
            CaughtUp, id);
    }

    void errors(const MemberState &one)
    {
        for (const QByteArray &error : one.status->errors)
            add(!error.contains("alarm:") && !error.contains("no leader"), MemberError, one.member.id, 0,
                QString::fromUtf8(error));
    }

    const ClusterState &m_state;
    const ClusterGraph m_graph;
    const QDateTime m_now;
    std::vector<ClusterFinding> m_found;
};

} // namespace

std::vector<ClusterFinding> findingsOf(const ClusterState &state, const QDateTime &now)
{
    return Examination(state, now).run();
}

} // namespace etcdscope
