// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/findingtext.h"

#include "core/maintenance/maintenanceplan.h"
#include "core/net/unixendpoint.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"

#include <QStringList>

#include <algorithm>
#include <cmath>

namespace etcdscope {

FindingText FindingText::of(const ClusterFinding &finding, const ClusterState &state, bool mayLackLogin)
{
    using enum ClusterFinding::Kind;
    FindingText text = finding.kind == NoSpace || finding.kind == NearQuota || finding.kind == Unused
                           ? ofSpace(finding, state)
                           : ofCluster(finding, state);
    if (text.headline.isEmpty())
        text = ofCheck(finding, state);
    if (text.headline.isEmpty())
        text = ofUsage(finding, state);
    if (text.headline.isEmpty())
        text = ofCheckUp(finding, state);
    if (text.headline.isEmpty())
        text = ofMember(finding, state, mayLackLogin);
    text.finding = finding;
    return text;
}

FindingText FindingText::withoutWindow(const ClusterFinding &finding, const ClusterState &state,
                                       bool mayLackLogin)
{
    using enum ClusterFinding::Kind;
    FindingText text = of(finding, state, mayLackLogin);
    switch (finding.kind) {
    case NothingAnswers:
        text.advice = tr("The cluster or the network may be down.");
        break;
    case NoSignIn:
        text.advice =
            tr("A member answers, but etcd needs a quorum to check a password. Start the missing "
               "members. If they are lost, open a survivor's data directory in Etcdscope, and save it as a "
               "snapshot with its whole WAL. The file member/snap/db alone can lack the latest writes.");
        break;
    case HashesDiffer:
        text.advice =
            tr("Their hashes differ at revision %1. Replace the member that differs from the others.")
                .arg(formatNumber(state.hashes.at.value));
        break;
    case EndpointLost:
        text.headline = tr("All endpoints of this connection are unreachable.");
        text.advice = tr("%1 is reachable at %2.")
                          .arg(MemberText::name(state, finding.memberId),
                               endpointText(state.find(finding.memberId)->endpoint));
        break;
    case NotListed:
        if (text.step != Step::SignIn)
            break;
        if (state.hasLogin && state.listError->kind == ErrorKind::Unauthenticated) {
            text.headline = tr("The cluster does not accept the login.");
            text.advice = tr("Member information may be stale.");
        } else {
            text.advice =
                tr("The server refuses Cluster.MemberList, so only the endpoints of this connection "
                   "are known. %1")
                    .arg(errorSentence(*state.listError));
        }
        break;
    case NoSpace:
        text.advice.remove(u' ' +
                           tr("“Clear NOSPACE Alarm…” does both, but also discards all older revisions."));
        break;
    case Split:
        text.advice += u' ' + text.details + u' ' + text.fix;
        break;
    case NeverStarted:
        text.advice = tr("Start it, or remove it.");
        break;
    default:
        break;
    }
    text.step = Step::None;
    return text;
}

QString FindingText::button() const
{
    switch (step) {
    case Step::None:
        break;
    case Step::Recover:
        return tr("Clear NOSPACE Alarm…");
    case Step::RecoverQuorum:
        return tr("Recover from Lost Quorum…");
    case Step::ShowAlarms:
        return tr("Show Alarms");
    case Step::ShowUsage:
        return tr("Show Usage");
    case Step::Compact:
        return tr("Compact…");
    case Step::Watch:
        return finding.isFolder ? tr("Watch Folder") : tr("Watch Key");
    case Step::OpenKey:
        return tr("Open Key");
    case Step::FindDifferingKeys:
        return tr("Find Differing Keys…");
    case Step::ShowDowngrade:
        return tr("Show Downgrade");
    case Step::Defragment:
        return tr("Defragment Member…");
    case Step::ShowMember:
        return tr("Show Member");
    case Step::AddMember:
        return tr("Add Member…");
    case Step::SignInThere:
        return tr("Sign In There");
    case Step::Connect:
        return tr("Connect There");
    case Step::SignIn:
        return tr("Sign In As…");
    case Step::CopySource:
        return tr("Copy Link");
    }
    return {};
}

/// Empty for the findings of one member.
FindingText FindingText::ofCluster(const ClusterFinding &finding, const ClusterState &state)
{
    using enum ClusterFinding::Kind;
    const Quorum quorum = state.quorum();
    const QString running = tr("%1 of %2 voting members are up, and quorum needs %3.")
                                .arg(quorum.running)
                                .arg(quorum.voters)
                                .arg(quorum.needed());
    switch (finding.kind) {
    case NothingAnswers:
        for (const MemberState &one : state.members) {
            if (const QString hint = one.error ? lostQuorumHint(*one.error) : QString();
                !hint.isEmpty() && quorum.voters > 1)
                return {tr("No member is reachable."),
                        tr("The cluster or the network may be down.") + u' ' + hint, Step::RecoverQuorum};
        }
        return {tr("No member is reachable."),
                tr("The cluster or the network may be down. Metrics below are stale.")};
    case NoSignIn:
        return {
            tr("Nobody can sign in, because the cluster has no leader."),
            tr("A member answers, but etcd needs a quorum to check a password. Start the missing members. "
               "Until then, a tab that is still signed in can read keys and save a snapshot. If the members "
               "are lost, compare the survivors first. The file member/snap/db alone can lack the latest "
               "writes."),
            Step::RecoverQuorum};
    case NoQuorum:
        return {tr("The cluster has no quorum."),
                tr("%1 Writes fail, and reads may be stale. Start the missing members. If they are lost, "
                   "compare the survivors, and recover from the most up-to-date one. Restore a snapshot only "
                   "if none is usable.")
                    .arg(running),
                Step::RecoverQuorum};
    case NoLeader:
        return {tr("The cluster has no leader."),
                tr("Writes fail until a leader is elected. If that takes more than a few seconds, check the "
                   "network between the members."),
                state.isListed ? Step::None : Step::RecoverQuorum}; // without a list, the quorum may be lost
    case QuorumAtRisk:
        return {quorum.spare() < 0 ? tr("Quorum cannot be confirmed.")
                                   : tr("One more failure loses the quorum."),
                tr("%1 Start the missing members before any other work.").arg(running)};
    case TwoVoters:
        return {tr("One more failure loses the quorum."),
                tr("Both voting members are needed for quorum. Three tolerate one failure."),
                Step::AddMember};
    case Downgrade:
        if (finding.words.isEmpty())
            return {tr("The cluster version is older than the members' version."),
                    tr("This is expected while a downgrade is enabled, and briefly after disabling it or "
                       "upgrading."),
                    Step::ShowDowngrade};
        return {tr("A downgrade to %1 is enabled.").arg(finding.words),
                tr("Once their storage has that version, replace the members with etcd %1, one at a time. Or "
                   "disable the downgrade.")
                    .arg(finding.words),
                Step::ShowDowngrade};
    case HashesDiffer:
        return {finding.memberId == 0 ? tr("The members have different data.")
                                      : tr("%1 has different data than the other members.")
                                            .arg(MemberText::name(state, finding.memberId)),
                tr("Their hashes differ at revision %1. The page of each member shows its hash. Replace the "
                   "member that differs from the others.")
                    .arg(formatNumber(state.hashes.at.value)),
                Step::FindDifferingKeys};
    case LeaderChanges:
        return {tr("Frequent leader changes."),
                tr("It changed %1 times in 15 minutes, and writes stall each time. Check the disks and the "
                   "network between the members.")
                    .arg(finding.figure)};
    case VersionsDiffer:
        return {tr("The members run different versions."),
                tr("They are %1. Finish the upgrade or the downgrade, one member at a time.")
                    .arg(shortName(finding.words.toUtf8()))};
    case SingleVoter:
        return {tr("There is only one voting member."),
                tr("If it fails, the cluster stops. Three voting members tolerate one failure."),
                Step::AddMember};
    case EvenVoters:
        return {tr("The number of voting members is even."),
                tr("%1 voting members tolerate no more failures than %2. Add or remove one.")
                    .arg(quorum.voters)
                    .arg(quorum.voters - 1),
                Step::AddMember};
    case EndpointLost:
        return {tr("All endpoints of this tab are unreachable."),
                tr("%1 is reachable at %2. This tab can connect there with its credentials, if any.")
                    .arg(MemberText::name(state, finding.memberId),
                         endpointText(state.find(finding.memberId)->endpoint)),
                Step::Connect};
    case Proxy:
        return {tr("This endpoint is a gRPC proxy."),
                tr("It does not list the members behind it. Connect to a member to see the cluster.")};
    case HiddenLearners:
        return {tr("The v2 API lists learners as voting members."),
                tr("A member without metrics counts as a voting member here, so the quorum may be wrong. "
                   "Connect with the v3 API to be sure.")};
    case NotListed:
        if (state.hasLogin && state.listError->kind == ErrorKind::Unauthenticated)
            return {tr("This tab is signed out."), tr("This page may be stale until you sign in."),
                    Step::SignIn};
        if (state.isListed)
            return {tr("The member list may be stale."), errorText(*state.listError)};
        if (state.listError->mayPass())
            return {tr("The members cannot be listed."), errorText(*state.listError)};
        return {tr("This user may not list the members."),
                tr("The server refuses Cluster.MemberList, so only the endpoints of this tab are shown. %1")
                    .arg(errorSentence(*state.listError)),
                Step::SignIn};
    default:
        return {};
    }
}

FindingText FindingText::ofSpace(const ClusterFinding &finding, const ClusterState &state)
{
    using enum ClusterFinding::Kind;
    const QString name = MemberText::name(state, finding.memberId);
    FindingText text{{},
                     {},
                     finding.kind == Unused      ? Step::Defragment
                     : finding.kind == NearQuota ? Step::ShowUsage
                                                 : Step::Recover};
    // An alarm stops the whole cluster, so the fullest member decides what ends it.
    double inUse = qQNaN();
    double quota = qQNaN();
    for (const MemberState &one : state.members) {
        if (finding.kind == NoSpace || one.member.id == finding.memberId) {
            inUse = std::fmax(inUse, one.now[Figure::DatabaseInUse]);
            quota = std::fmin(quota, one.now[Figure::Quota]);
        }
    }
    const bool isMostlyFree = inUse < quota * alertLimits::inUseShare;
    const QString little =
        tr("Only %1 of the quota of %2 is in use, so nothing has to be compacted or deleted.")
            .arg(MemberText::figure(Figure::DatabaseInUse, inUse), MemberText::figure(Figure::Quota, quota));
    const QString ifKeysFill = tr("If that frees too little, current keys or leases take the space. Remove "
                                  "some, or raise --quota-backend-bytes.");
    if (finding.kind == Unused) {
        text.headline = tr("%1 is fragmented, with %2 unused.")
                            .arg(name, MemberText::figure(Figure::DatabaseSize, finding.figure));
        text.advice = tr("Defragmenting frees the space, and blocks the member while it runs.");
    } else if (finding.kind == NearQuota) {
        text.headline = tr("The database of %1 fills %2 of its quota.")
                            .arg(name, MemberText::figure(Figure::FailedShare, finding.figure));
        text.advice =
            isMostlyFree
                ? tr("At the quota, etcd refuses new data. Defragment this member.") + u' ' + little
                : tr("At the quota, etcd refuses new data. Compact, which discards all older revisions, "
                     "then defragment.") +
                      u' ' + ifKeysFill;
        if (isMostlyFree)
            text.step = Step::Defragment;
    } else {
        text.headline = finding.memberId == 0 ? tr("A NOSPACE alarm is active.")
                                              : tr("%1 has raised a NOSPACE alarm.").arg(name);
        text.advice = isMostlyFree
                          ? tr("The cluster accepts only reads and deletes. Defragment the members and "
                               "disarm the alarm.") +
                                u' ' + little + u' ' +
                                tr("“Clear NOSPACE Alarm…” does both, but also discards all older revisions.")
                          : tr("The cluster accepts only reads and deletes. Compact, which discards all "
                               "older revisions, then defragment and disarm the alarm.") +
                                u' ' + ifKeysFill;
        if (finding.memberId != 0 && state.isListed && !state.find(finding.memberId)) {
            text.headline = tr("The NOSPACE alarm of the removed member %1 is still raised.").arg(name);
            if (std::ranges::all_of(state.members, [](const MemberState &one) {
                    return one.now[Figure::DatabaseSize] < one.now[Figure::Quota] * alertLimits::quotaShare;
                })) {
                text.advice = tr("The cluster accepts only reads and deletes. The current members have free "
                                 "space, so disarm the alarm.");
                text.step = Step::ShowAlarms;
            }
        }
        for (const quint64 learner : MaintenancePlan::fullLearners(state))
            text.advice += u' ' + MemberText::fullLearner(state, learner);
    }
    return text;
}

FindingText FindingText::ofMember(const ClusterFinding &finding, const ClusterState &state, bool mayLackLogin)
{
    using enum ClusterFinding::Kind;
    const MemberState *const one = state.find(finding.memberId); // an alarm can outlive its member
    const QString name = MemberText::name(state, finding.memberId);
    const QString words = shortName(finding.words.trimmed().toUtf8());
    const auto time = [](double seconds) { return MemberText::figure(Figure::LogSync, seconds); };
    const auto say = [&](const QString &headline, const QString &advice) {
        return FindingText{headline.arg(name), advice, one ? Step::ShowMember : Step::None};
    };
    switch (finding.kind) {
    case Corrupt: {
        const bool canCompare = state.quorum().voters > 1;
        if (finding.memberId == 0 && canCompare && std::ranges::any_of(state.members, &MemberState::answers))
            return {tr("A CORRUPT alarm is active."),
                    tr("The cluster refuses writes. etcd does not name the member that differs."),
                    Step::FindDifferingKeys};
        if (finding.memberId == 0)
            return {tr("A CORRUPT alarm is active."),
                    tr("The cluster refuses writes. A user with the root role can see which member must be "
                       "replaced."),
                    Step::SignIn};
        FindingText text =
            say(one || !state.isListed ? tr("%1 has raised a CORRUPT alarm.")
                                       : tr("The CORRUPT alarm of the removed member %1 is still raised."),
                one ? tr("The cluster refuses writes. Remove this member, add it again with an empty data "
                         "directory, and disarm the alarm.")
                    : tr("The cluster refuses writes. That member is gone, so disarm the alarm."));
        if (one && canCompare)
            text.step = Step::FindDifferingKeys;
        return text;
    }
    case CaughtUp:
        return say(tr("The learner %1 has caught up."), tr("It can be promoted to a voting member."));
    case MemberDown:
        if (state.leaderId == 0)
            return say(tr("%1 is unreachable."), tr("Check its process and its log, and restart it."));
        return say(tr("%1 is unreachable."), tr("Check its process and its log. If it is permanently lost, "
                                                "remove it before you add another."));
    case SlowLog:
        return say(tr("%1 has a slow disk."),
                   tr("WAL fsync p99 is %1, and the limit is %2. Give etcd a faster or dedicated disk.")
                       .arg(time(finding.figure), time(alertLimits::logSync)));
    case SlowCommit:
        return say(tr("%1 has a slow disk."),
                   tr("Backend commit p99 is %1, and the limit is %2. Check for other load on that disk.")
                       .arg(time(finding.figure), time(alertLimits::commit)));
    case SlowPeers:
        return say(
            tr("%1 has a high peer RTT."),
            tr("Peer RTT p99 is %1, and the limit is %2. Check the network and the load of the members.")
                .arg(time(finding.figure), time(alertLimits::peerRoundTrip)));
    case FailedCalls:
        if (finding.severity == Severity::Note)
            return say(tr("RPCs to %1 no longer fail."),
                       tr("%1 of them failed earlier in the last minute.")
                           .arg(MemberText::figure(Figure::FailedShare, finding.figure)));
        return say(tr("RPCs to %1 are failing."),
                   tr("%1 of them failed in the last minute. Its log may say why.")
                       .arg(MemberText::figure(Figure::FailedShare, finding.figure)));
    case Behind:
        return say(
            tr("%1 is behind the leader."),
            tr("It is %1 Raft entries behind. If that number does not fall, check its disk and its network.")
                .arg(MemberText::figure(Figure::Behind, finding.figure)));
    case SharedAddress:
        return say(tr("%1 has the address of another member."),
                   tr("Both advertise %1. Give each an address of its own.").arg(words));
    case NeverStarted:
        return say(tr("%1 was added but never started."),
                   tr("Start it with the command on its page, or remove it."));
    case Refused:
        if (mayLackLogin)
            return {tr("%1 requires authentication.").arg(name),
                    tr("Your credentials were not sent to %1, because that address is not part of this "
                       "connection.")
                        .arg(endpointText(one->endpoint)),
                    Step::SignInThere};
        if (state.hasLogin && one->error && one->error->kind == ErrorKind::Unauthenticated)
            return {tr("The status of %1 is unknown.").arg(name), errorSentence(*one->error), Step::SignIn};
        return {tr("This user may not read the status of %1.").arg(name),
                tr("It refuses Maintenance.Status. %1").arg(errorSentence(one->error.value_or(Error()))),
                Step::SignIn};
    case NotReached:
        return say(tr("%1 is unreachable from here."),
                   one->reach == MemberState::Reach::Hidden
                       ? tr("Other members are connected to it. To see its metrics, add a reachable endpoint "
                            "to this connection.")
                       : tr("It may be up or down. Add a reachable endpoint to this connection."));
    default:
        return say(tr("%1 reports an error."), tr("It reports “%1”. Check its log.").arg(words));
    }
}

} // namespace etcdscope
