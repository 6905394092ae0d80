// SPDX-License-Identifier: Apache-2.0
//
// The words for each kind of finding. The switch has no default, so a kind without words does not compile.
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/cluster/health/releases.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/quorumtext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"

#include <QLocale>

#include <algorithm>

namespace etcdscope {

FindingText FindingText::wording(const ClusterFinding &finding, const ClusterState &state, bool mayLackLogin)
{
    using enum ClusterFinding::Kind;
    static const MemberState nobody;
    const MemberState *const found = state.find(finding.memberId); // null if it was removed
    const MemberState &one = found ? *found : nobody;
    const QString name =
        finding.memberId != 0 ? MemberText::name(state, finding.memberId) : finding.endpoint.authority();
    const QString words = shortName(finding.words.trimmed().toUtf8());
    const QString time = MemberText::figure(Figure::LogSync, finding.figure);
    const QString share = MemberText::figure(Figure::FailedShare, finding.figure);
    // The key is empty in a report that must not contain key names.
    const QString key = !finding.key.isEmpty() ? shortName(finding.key)
                        : finding.isFolder     ? tr("The folder", "begins a sentence")
                                               : tr("The key", "begins a sentence");
    const ClusterGraph graph = state.graph();
    const Quorum quorum = quorumOf(graph);
    const QString running = tr("%1 of %2 voting members are up, and quorum needs %3.")
                                .arg(quorum.up)
                                .arg(quorum.voters)
                                .arg(quorum.votesNeeded());
    const auto limit = [](double seconds) { return MemberText::figure(Figure::LogSync, seconds); };
    const auto called = [](const QString &word, const QString &meaning, FindingText text) {
        text.word = word;
        text.meaning = meaning;
        return text;
    };
    // `headline` has %1 for the member.
    const auto ofMember = [&](const QString &word, const QString &headline, const QString &advice,
                              Step step = Step::ShowMember) {
        return called(word, name,
                      {headline.arg(name.isEmpty() ? MemberText::name(state, 0) : name), advice,
                       found ? step : Step::None});
    };
    const auto ofSecurity = [](const QString &headline, const QString &advice) {
        return FindingText{.headline = headline,
                           .advice = advice,
                           .step = Step::CopySource,
                           .source = Releases::builtInCatalog().securitySource};
    };
    const auto dated = [](FindingText text) {
        text.advice +=
            u' ' + tr("(Release data of %1.)").arg(Releases::builtInCatalog().date.toString(Qt::ISODate));
        text.step = Step::CopySource;
        return text;
    };

    switch (finding.kind) {
    case Replaced:
        return called(tr("Replaced"), tr("another cluster answers"),
                      {tr("The cluster was restored or replaced."),
                       tr("All members that answer have the new cluster ID %1. Nothing is read or written "
                          "there unless you switch.")
                           .arg(state.replacementId, 0, 16),
                       Step::SwitchCluster});
    case Restored:
        return {tr("The restore has finished."),
                tr("The cluster of your plan answers, with the ID %1. Switch to it to check its health.")
                    .arg(state.replacementId, 0, 16),
                Step::SwitchCluster};
    case Split:
        return called(tr("Split brain"), tr("a different cluster answers"), ofSplit(finding, state));
    case CertificateInvalid:
        return called(tr("Invalid certificate"), name, ofHandshake(finding, state));
    case TunnelDown:
        return called(
            tr("Tunnel down"), {},
            {tr("The tunnel is down."), tr("The cluster's health is unknown until it is up again.")});
    case NothingAnswers:
        return called(tr("Unreachable"), tr("no member is reachable"), ofUnreachable(state));
    case EndpointLost:
        return called(tr("Endpoint lost"), tr("another member is reachable"),
                      {tr("All endpoints of this tab are unreachable."),
                       tr("%1 is reachable at %2. This tab can connect there with its credentials, if any.")
                           .arg(name, endpointText(one.endpoint)),
                       Step::Connect});
    case NoSignIn:
        return called(
            tr("No leader"), tr("nobody can sign in"),
            {tr("Nobody can sign in, because the cluster has no leader."),
             tr("A member answers, but etcd needs a quorum to check a password. Start the missing members. "
                "Until then, a tab that is still signed in can read keys and save a snapshot. If the members "
                "are lost, compare the survivors first. The file member/snap/db alone can lack the latest "
                "writes."),
             Step::RecoverQuorum});
    case NoQuorum:
        return called(
            tr("No quorum"), tr("writes are refused"),
            {tr("The cluster has no quorum."),
             tr("%1 Writes fail, and reads may be stale. %2 If they are lost, "
                "compare the survivors, and recover from the most up-to-date one. Restore a snapshot only "
                "if none is usable.")
                 .arg(running, repairOfMissing(state)),
             Step::RecoverQuorum});
    case NoLeader:
        return called(tr("No leader"), tr("writes are refused"), ofLeaderless(state));
    case WritesFail:
        return called(tr("Writes fail"), {},
                      {tr("The cluster cannot commit writes."),
                       tr("Too few members store new entries. Check their processes, their disks, and "
                          "whether the links between them pass large packets.")});
    case Corrupt:
        return called(tr("Corrupt"), tr("writes are refused"), ofCorruption(finding, state));
    case NoSpace:
        return called(tr("Full"), tr("writes are refused"), ofSpace(finding, state));
    case HashesDiffer:
    case Diverged:
        return called(tr("Data differs"), name, ofDivergence(finding, state));
    case QuorumAtRisk:
        return called(absenceWord(state), tr("the quorum is at risk"), ofQuorumAtRisk(state, running));
    case TwoVoters:
        return called(tr("Two voting members"), tr("the quorum is at risk"),
                      {tr("One more failure loses the quorum."),
                       tr("Both voting members are needed for quorum. Three tolerate one failure."),
                       Step::AddMember});
    case DiskHangs:
        return called(tr("Disk hangs"), name, ofHang(one, state));
    case NoProgress:
        return called(tr("Stalled"), name, ofHang(one, state));
    case PeerCertificateEnds:
        return called(tr("Peer certificate"), finding.figure > 0 ? tr("expires soon") : tr("has expired"),
                      ofCertificate(finding, state));
    case MembersDropped:
        return ofMember(tr("Members dropped"), tr("%1 has restarted, and all other members were removed."),
                        tr("Each start with --force-new-cluster does that. Make sure that this flag is gone "
                           "from its settings before you add members again. Keep the others' data "
                           "directories, which may have newer writes."));
    case CrashLoop:
        return ofMember(
            tr("Crash loop"),
            one.restartedAt != 0 ? tr("%1 keeps restarting.") : tr("%1 keeps dropping out."),
            tr("It did so %1 times in five minutes. Check its log, its memory limit and its liveness "
               "probe, and whether its disk is full.")
                .arg(finding.figure));
    case MemberDown:
        return called(absenceWord(state),
                      std::ranges::count_if(state.members, &MemberState::isUnreachable) == 1 ? name
                                                                                             : QString(),
                      ofDown(one, state));
    case CutOff:
        return called(tr("Partitioned"), name, ofCutOff(one, state));
    case PeerUrlUnreachable:
        return ofMember(
            tr("Peer URL unreachable"), tr("%1 cannot be reached at its peer URL."),
            tr("It connects to its peers, but they cannot connect to %1. If it has a new address, update "
               "its peer URLs. Otherwise check the firewall and its peer certificate. If both are fine, "
               "restart it. Until then, etcd may refuse to add members.")
                .arg(shortName(one.member.peerUrls.value(0).toUtf8())),
            Step::UpdatePeerUrls);
    case LinkDown: {
        const QString risk =
            quorum.writes == Prediction::Yes ? QuorumText::criticalMembers(state) : QString();
        return called(tr("Link down"), risk.isEmpty() ? QString() : tr("the quorum is at risk"),
                      {QuorumText::linkDown(state, finding.link),
                       QString(risk + u' ' + tr("Check the network between their peer URLs.")).trimmed(),
                       Step::ShowPeerUrls});
    }
    case OpenFiles:
        return ofMember(
            tr("Open files"), tr("%1 is running out of open files."),
            tr("It has %1 open, and its limit is %2. etcd stops accepting new clients up to 150 below that "
               "limit. Raise it (LimitNOFILE or ulimit -n) and restart the member, or find the client that "
               "does not close its connections.")
                .arg(formatNumber(qRound64(finding.figure)),
                     formatNumber(one.metrics.empty() ? 0
                                                      : qRound64(one.metrics.back().second.maxOpenFiles))));
    case ReadsFail: {
        FindingText text =
            state.isV2
                ? ofMember({}, tr("%1 serves stale v2 keys."),
                           tr("Its index stays behind that of the other members. Check for a stuck disk or a "
                              "broken link to the leader."))
                : ofMember(
                      {}, tr("%1 does not serve linearizable reads."),
                      tr("It reports its status, but client requests hang. Check for a stuck disk, a running "
                         "defragmentation, or a broken link to the leader."));
        return called(tr("Reads fail"), finding.severity == Severity::Critical ? QString() : name, text);
    }
    case Stalled:
        return ofMember(tr("Stalled"), tr("%1 has stopped applying changes."),
                        tr("It stays at applied index %1. Check its disk and its link to the leader.")
                            .arg(formatNumber(one.appliedIndex())));
    case ListDiffers:
        return ofMember(tr("Members differ"), tr("%1 has a different member list."),
                        tr("Compare “etcdctl member list” on each endpoint before you change any member."));
    case EndpointStrays:
        return called(tr("Dead endpoint"), name,
                      {tr("No member of this cluster answers at %1.").arg(endpointText(finding.endpoint)),
                       tr("If you removed its member, also remove the endpoint from your connections and "
                          "clients. Otherwise check the remaining members for --force-new-cluster, which "
                          "removes the others at every start. Remove that flag before you add a member, and "
                          "keep the old data directories.")});
    case FillsUp:
        return called(tr("Almost full"), name,
                      {tr("The database of %1 will be full in about %2.").arg(name, timeLeft(finding.figure)),
                       tr("It grows by %1 a second. At the quota, etcd refuses new data. Find what is "
                          "written, and stop it or compact.")
                           .arg(formatSize(qRound64(finding.rate))),
                       Step::ShowUsage});
    case NearQuota:
    case HighQuotaUse:
        return called(tr("Almost full"), name, ofSpace(finding, state));
    case QuotasDiffer:
        return called(tr("Quotas differ"), {}, ofQuotas(state));
    case CertificateEnds:
        return called(tr("Certificate"), finding.figure > 0 ? tr("expires soon") : tr("has expired"),
                      ofCertificate(finding, state));
    case KnownFault:
        return called(tr("Known issue"), tr("it can lose data"), dated(ofRelease(finding)));
    case SlowDisk:
        return ofMember(tr("Slow disk"), tr("%1 has a slow disk."),
                        tr("WAL fsync p99 is at least %1, and has stayed above 100 ms. Give etcd a faster or "
                           "dedicated disk.")
                            .arg(time));
    case SlowLog:
        return ofMember(
            tr("Slow disk"), tr("%1 has a slow disk."),
            tr("WAL fsync p99 is at least %1, and the limit is %2. Give etcd a faster or dedicated disk.")
                .arg(time, limit(alertLimits::logSync)));
    case SlowCommit:
        return ofMember(
            tr("Slow disk"), tr("%1 has a slow disk."),
            tr("Backend commit p99 is at least %1, and the limit is %2. Check for other load on that disk.")
                .arg(time, limit(alertLimits::commit)));
    case SlowPeers:
        if (finding.lateAnswers > 0)
            return ofMember(tr("Slow member"), tr("%1 often answers late."),
                            tr("%1 of its last answers to this computer were over %2 late, while another "
                               "member answered promptly. Check its disk, its CPU and its network.")
                                .arg(finding.lateAnswers)
                                .arg(limit(alertLimits::peerRoundTrip)));
        return ofMember(
            tr("High peer RTT"), tr("Round trips to %1 are slow."),
            (finding.figure > alertLimits::peerRoundTrip
                 ? tr("Peer RTT p99 is at least %1, and the limit is %2. Check its CPU and its network.")
                 : tr("Peer RTT p99 is at least %1, and it has answered this computer over %2 later than "
                      "other members. Check its CPU and its network."))
                .arg(time, limit(alertLimits::peerRoundTrip)));
    case ClockDrift:
        return called(tr("Clock drift"), name, ofClockDrift(finding, state));
    case FailedCalls:
        if (finding.severity == Severity::Note)
            return ofMember({}, tr("RPCs to %1 no longer fail."),
                            tr("%1 of them failed earlier in the last minute.").arg(share));
        return ofMember(tr("RPC errors"), tr("RPCs to %1 are failing."),
                        tr("%1 of them failed in the last minute. Its log may say why.").arg(share));
    case RejectedWrites:
        return ofMember(
            tr("Writes rejected"), tr("%1 rejects writes as invalid."),
            tr("It rejected %1 of the Put and Txn calls in the last minute. They may be larger than "
               "--max-request-bytes, have more operations than --max-txn-ops, or lack a login. The "
               "client's error says which.")
                .arg(share));
    case LeaderChanges:
        return called(
            tr("Unstable"), tr("the leader keeps changing"),
            {tr("Frequent leader changes."),
             tr("It changed %1 times in 15 minutes, and writes stall each time. Check the disks and the "
                "network between the members.")
                 .arg(finding.figure)});
    case Behind:
        return ofMember(
            tr("Lagging"), tr("%1 is behind the leader."),
            tr("It is %1 Raft entries behind. If that number does not fall, check its disk and its network.")
                .arg(MemberText::figure(Figure::Behind, finding.figure)));
    case MemberError:
        return ofMember(tr("Member error"), tr("%1 reports an error."),
                        tr("It reports “%1”. Check its log.").arg(words));
    case SharedAddress:
        return ofMember(tr("Duplicate URL"), tr("%1 has the address of another member."),
                        tr("Both advertise %1. Give each an address of its own.").arg(words));
    case NeverStarted:
        return ofMember(tr("Not joined"), tr("%1 was added but has not joined."),
                        tr("Check that it runs, and that its peers can reach it. Started without "
                           "--initial-cluster-state=existing, it forms a cluster of its own. Save a snapshot "
                           "of that before you empty its data directory."));
    case Downgrade:
        if (finding.words.isEmpty())
            return called(
                tr("Older version"), {},
                {tr("The cluster version is older than the members' version."),
                 tr("This is expected while a downgrade is enabled, and briefly after disabling it or "
                    "upgrading."),
                 Step::ShowDowngrade});
        return called(
            tr("Downgrading"), {},
            {tr("A downgrade to %1 is enabled.").arg(finding.words),
             tr("Once their storage has that version, replace the members with etcd %1, one at a time. Or "
                "disable the downgrade.")
                 .arg(finding.words),
             Step::ShowDowngrade});
    case VersionsDiffer:
        return called(
            tr("Mixed versions"), {},
            {tr("The members run different versions."),
             tr("They are %1. Finish the upgrade or the downgrade, one member at a time.").arg(words)});
    case Unused:
        return called(tr("Fragmented"), name, ofSpace(finding, state));
    case WatchersGrow:
        return ofMember(
            tr("Watchers grow"), tr("The watchers of %1 only grow."),
            tr("There are %1 more, and each takes memory. A client may open watches and never cancel them.")
                .arg(formatNumber(qRound64(finding.figure))));
    case SlowWatchers:
        return ofMember(
            {}, tr("%1 has slow watchers."),
            tr("Watchers that lag behind: %1. A client may have stopped reading its watch, or may "
               "still be catching up. A compaction can cancel such a watch.")
                .arg(formatNumber(qRound64(finding.figure))));
    case NotCompacted:
        return {
            tr("A lot of history has not been compacted."),
            tr("The database keeps %1 revisions. Compact, and start etcd with --auto-compaction-retention.")
                .arg(formatNumber(qRound64(finding.figure))),
            Step::Compact};
    case BusyWriter:
        return {finding.isFolder ? tr("One folder receives most of the written data.")
                                 : tr("One key receives most of the written data."),
                tr("%1 gets %2 of it, in %3 writes a second. Each stays until a compaction.")
                    .arg(key, share, QLocale().toString(finding.rate, 'f', finding.rate < 100 ? 1 : 0)),
                Step::Watch};
    case LargeValue:
        return {tr("A value is near the request limit."),
                tr("%1 has %2. By default, etcd refuses a request above 1.5 MiB. Split the value, "
                   "or raise --max-request-bytes.")
                    .arg(key, formatSize(qRound64(finding.figure))),
                Step::OpenKey};
    case LoginRequired:
        return {tr("The cluster now requires a login."),
                tr("Authentication was turned on, so reads and writes are refused."), Step::SignIn};
    case Defragmenting:
        return ofMember({}, tr("%1 is being defragmented."), tr("It serves no requests until that ends."));
    case Proxy:
        return {tr("This endpoint is a gRPC proxy."),
                tr("It does not list the members behind it. Connect to a member to see the cluster.")};
    case NotListed:
        return ofNotListed(state);
    case HiddenLearners:
        return {tr("The v2 API lists learners as voting members."),
                tr("A member without metrics counts as a voting member here, so the quorum may be wrong. "
                   "Connect with the v3 API to be sure.")};
    case CaughtUp:
        return ofMember({}, tr("The learner %1 has caught up."),
                        tr("It can be promoted to a voting member."));
    case Refused:
        return ofRefusal(one, state, mayLackLogin);
    case NotReached:
        return ofMember(
            {}, tr("%1 is unreachable from here."),
            one.reach == MemberState::Reach::Hidden
                ? tr("Other members are connected to it. To see its metrics, add a reachable endpoint "
                     "to this connection.")
                : tr("It may be up or down. Add a reachable endpoint to this connection."));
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
    case NoAuthentication:
        return ofSecurity(
            tr("Clients need no authentication."),
            tr("Whoever can reach %1 can read and change all keys. Turn authentication on, or require "
               "client certificates.")
                .arg(words));
    case NoTls:
        return ofSecurity(
            tr("Clients can connect without TLS."),
            tr("etcd does not encrypt keys, values and passwords at %1, which is not a local address.")
                .arg(words));
    case NoPeerTls:
        return ofSecurity(
            tr("A peer URL has no TLS."),
            tr("etcd does not encrypt what members send to %1, and checks no certificate there.").arg(words));
    case WildcardAddress:
        return {tr("A member advertises %1.").arg(words),
                tr("Clients and peers that use the member list cannot connect there. Advertise an address "
                   "that they can reach, and use this one only to listen on.")};
    case SupportEnded:
    case RareFault:
    case UnknownRelease:
        return dated(ofRelease(finding));
    case UpgradeStep:
        return dated(ofUpgrade(finding, state));
    }
    return {};
}

} // namespace etcdscope
