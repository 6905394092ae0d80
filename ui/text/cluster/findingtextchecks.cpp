// SPDX-License-Identifier: Apache-2.0
//
// The texts of failed health checks that depend on their cause.
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/cluster/health/checkup.h"
#include "core/cluster/health/divergence/divergence.h"
#include "ui/text/cluster/divergencetext.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/quorumtext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <cmath>

namespace etcdscope {

FindingText FindingText::ofSplit(const ClusterFinding &finding, const ClusterState &state)
{
    const QString address = endpointText(finding.endpoint);
    const bool isMember = finding.memberId != 0;
    // Revision 1 is that of a database to which nothing was ever written.
    const bool hasWrites = std::ranges::any_of(
        state.members, [](const MemberState &one) { return one.status && one.status->position.value > 1; });
    if (const StrayEndpoint *const stray = state.strayOf(finding.memberId);
        stray && stray->status && stray->status->position.value == 1 && hasWrites && !state.isV2)
        return {tr("%1 has started as a new, empty cluster.").arg(MemberText::name(state, finding.memberId)),
                tr("It has probably lost its data directory, and clients of %1 see no keys. Stop it. Then "
                   "mount its data again, or replace the member.")
                    .arg(address),
                predictWrites(state.graph()) == Prediction::No ? Step::RecoverQuorum : Step::ReplaceMember};
    FindingText text{tr("%1 belongs to a different cluster.")
                         .arg(isMember ? MemberText::name(state, finding.memberId) : address),
                     tr("Clients of %1 see other data.").arg(address)};
    text.details = finding.words.isEmpty() ? tr("%1 has a leader and a member list of its own.").arg(address)
                                           : tr("%1 reports the cluster ID %2.").arg(address, finding.words);
    text.fix = isMember
                   ? tr("Save a snapshot of both sides, because each may have writes that the other lacks. "
                        "Then stop the member that has split off, and remove --force-new-cluster from its "
                        "settings. While the others have a quorum, remove it "
                        "there, and add it again with an empty data directory.")
                   : tr("If these clusters are meant to be separate, give each its own connection. Otherwise "
                        "save a snapshot of each, keep one, and add the other servers to it as new members.");
    return text;
}

FindingText FindingText::ofUnreachable(const ClusterState &state)
{
    const QString headline = tr("No member is reachable.");
    bool isAdvertised = false;
    bool isElsewhere = false;
    for (const MemberState &one : state.members) {
        if (!one.twinEndpoint.isEmpty())
            return {headline,
                    tr("An etcd with the same IDs answers at %1. It is not used, because nothing "
                       "shows that it is the same process. To use it, open that address as a connection.")
                        .arg(endpointText(one.twinEndpoint))};
        if (const QString hint = one.error ? lostQuorumHint(*one.error) : QString();
            !hint.isEmpty() && state.voterCount() > 1)
            return {headline, tr("The cluster or the network may be down.") + u' ' + hint,
                    Step::RecoverQuorum};
        isAdvertised |= one.member.clientUrls.contains(state.endpoint);
        isElsewhere |= std::ranges::any_of(one.member.clientUrls, isNetworkAddress);
    }
    if (isElsewhere && !isAdvertised && !isNetworkAddress(state.endpoint))
        return {headline, tr("%1 is on this computer, and the members are not. If it is a port-forward or a "
                             "tunnel, start that again.")
                              .arg(state.endpoint)};
    return {headline, tr("The cluster or the network may be down. Metrics below are stale.")};
}

FindingText FindingText::ofLeaderless(const ClusterState &state)
{
    QStringList seen;
    QStringList unseen;
    for (const MemberState &one : state.members) {
        if (!one.member.isLearner && (one.isKnownToRun() || one.reach == MemberState::Reach::Unknown))
            (one.isKnownToRun() ? seen : unseen) += MemberText::name(state, one.member.id);
    }
    if (state.isListed && !seen.isEmpty() && !unseen.isEmpty() &&
        predictWrites(state.graph()) == Prediction::Unknown)
        return {
            tr("%1 has no leader.").arg(seen.first()),
            tr("Either it is cut off, or the cluster has lost its quorum. %1 cannot be reached from here. "
               "Check them from a node before you recover anything.")
                .arg(QLocale().createSeparatedList(unseen)),
            Step::RecoverQuorum};
    return {tr("The cluster has no leader."),
            tr("Writes fail until a leader is elected. If that takes more than a few seconds, check the "
               "network between the members."),
            state.isListed && state.hasQuorumInReach() ? Step::None : Step::RecoverQuorum};
}

FindingText FindingText::ofQuorumAtRisk(const ClusterState &state, const QString &running)
{
    const QString headline = predictWrites(state.graph()) == Prediction::Yes
                                 ? tr("One more failure loses the quorum.")
                                 : tr("Quorum cannot be confirmed.");
    if (state.missingVoters().empty())
        return {headline, tr("%1 Repair the network between the members before any other work.")
                              .arg(QuorumText::criticalMembers(state))};
    return {headline, tr("%1 %2 Do that before any other work.").arg(running, repairOfMissing(state))};
}

QString FindingText::repairOfMissing(const ClusterState &state)
{
    std::vector<quint64> ids;
    for (const MemberState *one : state.missingVoters()) {
        if (!one->hangs() && state.expiredPeers().empty() && !state.strayOf(one->member.id))
            return tr("Start the missing members.");
        ids.push_back(one->member.id);
    }
    return tr("Repair %1.", "names of members").arg(QuorumText::names(state, ids));
}

QString FindingText::absenceWord(const ClusterState &state)
{
    const auto unreachable = std::ranges::count_if(state.members, &MemberState::isUnreachable);
    if (unreachable > 0)
        return tr("%1 unreachable", "a number of members").arg(unreachable);
    if (const auto hung = std::ranges::find_if(state.members, &MemberState::hangs);
        hung != state.members.end())
        return MemberText::hangWord(*hung);
    return state.missingVoters().empty() ? tr("Partitioned") : tr("Not joined");
}

FindingText FindingText::ofNotListed(const ClusterState &state)
{
    if (state.hasLogin && state.listError->kind == ErrorKind::Unauthenticated)
        return {tr("This tab is signed out."), tr("This page may be stale until you sign in."), Step::SignIn};
    if (state.isListed)
        return {tr("The member list may be stale."), errorText(*state.listError)};
    if (state.listError->mayPass())
        return {tr("The members cannot be listed."), errorText(*state.listError)};
    return {tr("This user may not list the members."),
            tr("The server refuses Cluster.MemberList, so only the endpoints of this tab are shown. %1")
                .arg(errorSentence(*state.listError)),
            Step::SignIn};
}

/// The text for an unreachable member. It advises removing the member only if its peers have lost it too, and
/// have a quorum.
FindingText FindingText::ofDown(const MemberState &one, const ClusterState &state)
{
    const ClusterGraph graph = state.graph();
    const QString name = MemberText::name(state, one.member.id);
    if (const std::vector<quint64> expired = state.expiredPeers();
        !expired.empty() && !graph.isConnected(one.member.id)) {
        const QString advice = tr("Renew the peer certificate of %1, then start the member. Keep its data.")
                                   .arg(QuorumText::names(state, expired));
        if (!one.hasExpiredPeerCertificate())
            return {tr("%1 is unreachable.").arg(name), advice, Step::ShowMember};
        return {tr("The peer certificate of %1 has expired.").arg(name),
                tr("It was valid until %1, so its peers refuse it.")
                        .arg(formatExactTime(one.peerCertificate->end)) +
                    u' ' + advice,
                Step::ShowMember};
    }
    if (graph.isConnected(one.member.id)) {
        const bool isSilent = one.error && one.error->kind == ErrorKind::Timeout;
        return {tr("%1 is unreachable from here.").arg(name),
                isSilent ? tr("Its peers are still connected to it. It may be frozen, overloaded or out of "
                              "open files, or the network between you may be down.")
                         : tr("Its peers are still connected to it, so it runs. Check the network between "
                              "you, and its client port."),
                Step::ShowMember};
    }
    const std::vector<quint64> witnesses = graph.witnessesOfLoss(one.member.id);
    QString advice = witnesses.empty() ? tr("Check its process, its log, and the network between you.")
                     : graph.stateOf(one.member.id) == ClusterGraph::State::Down
                         ? tr("Its peers have lost it too. Check its process and its log.")
                         : tr("It has no connection to %1 either. It is down, or the network between them "
                              "is. Check its process and its log.")
                               .arg(QuorumText::names(state, witnesses));
    if (!witnesses.empty() && predictWrites(graph) == Prediction::Yes &&
        Divergence::of(state).members.empty())
        advice += u' ' + tr("If it is permanently lost, remove it before you add another.");
    return {tr("%1 is unreachable.").arg(name), advice, Step::ShowMember};
}

FindingText FindingText::ofHang(const MemberState &one, const ClusterState &state)
{
    return {MemberText::hangSentence(state, one),
            one.hang == MemberState::Hang::Unexplained
                ? tr("It answers, but does not help to commit writes. Check whether its link to the leader "
                     "drops large packets (MTU), whether it is receiving a snapshot, and its disk. Do not "
                     "stop or remove another member meanwhile.")
            : one.hang == MemberState::Hang::Log
                ? tr("It writes nothing more to its WAL, so it does not vote, and its status is outdated. "
                     "Check the volume of its WAL. Do not stop or remove another member meanwhile.")
                : tr("It still votes, but applies no changes and answers no requests. Check the volume of "
                     "its database file, and whether it is being defragmented."),
            Step::ShowMember};
}

FindingText FindingText::ofCutOff(const MemberState &one, const ClusterState &state)
{
    const QString name = MemberText::name(state, one.member.id);
    if (one.member.isLearner)
        return {tr("The learner %1 is cut off from the leader.").arg(name),
                tr("It gets no new data, and cannot be promoted. The quorum does not depend on it. Check the "
                   "network between their peer URLs, or remove the learner."),
                Step::ShowPeerUrls};
    return {tr("%1 is cut off from the leader.").arg(name),
            tr("Check the network between the members in both directions, and this member's log."),
            Step::ShowMember};
}

FindingText FindingText::ofClockDrift(const ClusterFinding &finding, const ClusterState &state)
{
    const QString amount = formatDuration(std::chrono::seconds(std::llround(std::abs(finding.figure))));
    if (finding.memberId == 0)
        return {
            tr("The members' clocks differ by about %1.").arg(amount),
            tr("%1 agrees with this computer, and the others do not. Check the time source of every member.")
                .arg(shortName(finding.words.toUtf8()))};
    return {(finding.figure > 0 ? tr("The clock of %1 is about %2 ahead of the other members.")
                                : tr("The clock of %1 is about %2 behind the other members."))
                .arg(MemberText::name(state, finding.memberId), amount),
            tr("Synchronize it, for example with NTP. Until then, it may misjudge when certificates and "
               "tokens expire, and the times in its log are off."),
            Step::ShowMember};
}

FindingText FindingText::ofRefusal(const MemberState &one, const ClusterState &state, bool mayLackLogin)
{
    const QString name = MemberText::name(state, one.member.id);
    if (mayLackLogin)
        return {tr("%1 requires authentication.").arg(name),
                tr("Your credentials were not sent to %1, because that address is not part of this "
                   "connection.")
                    .arg(endpointText(one.endpoint)),
                Step::SignInThere};
    if (state.hasLogin && one.error && one.error->kind == ErrorKind::Unauthenticated)
        return {tr("The status of %1 is unknown.").arg(name), errorSentence(*one.error), Step::SignIn};
    return {tr("This user may not read the status of %1.").arg(name),
            tr("It refuses Maintenance.Status. %1").arg(errorSentence(one.error.value_or(Error()))),
            Step::SignIn};
}

FindingText FindingText::ofHandshake(const ClusterFinding &finding, const ClusterState &state)
{
    const MemberState *const one = state.find(finding.memberId);
    const auto stray = std::ranges::find(state.strays, finding.endpoint, &StrayEndpoint::endpoint);
    const Error error = (one                           ? one->tlsError
                         : stray != state.strays.end() ? stray->error
                                                       : std::nullopt)
                            .value_or(Error());
    const QString name = one ? MemberText::name(state, finding.memberId) : endpointText(finding.endpoint);
    const Step step = one ? Step::ShowMember : Step::None;
    if (error.tlsCause == TlsCause::ClientCertificateRefused ||
        error.tlsCause == TlsCause::ClientCertificateForServers)
        return {tr("%1 refuses your client certificate.").arg(name),
                tr("Open connections keep working, but new ones fail. Check that the certificate is still "
                   "valid, and that the member trusts its CA."),
                Step::EditConnection};
    if (error.tlsCause == TlsCause::Expired || error.tlsCause == TlsCause::NotYetValid)
        return {(error.tlsCause == TlsCause::Expired ? tr("The certificate of %1 has expired.")
                                                     : tr("The certificate of %1 is not valid yet."))
                    .arg(name),
                tr("Clients cannot connect to it. Renew the certificate, or check the clocks."), step};
    return {tr("New TLS connections to %1 fail.").arg(name),
            errorSentence(error) + u' ' +
                tr("Open connections keep working. Check the certificate and key files."),
            step};
}

FindingText FindingText::ofDivergence(const ClusterFinding &finding, const ClusterState &state)
{
    QString evidence = DivergenceText::figures(state);
    if (finding.kind == ClusterFinding::Kind::HashesDiffer)
        evidence.prepend(tr("Their hashes differ at revision %1.").arg(formatNumber(state.hashes.at.value)) +
                         u' ');
    const Divergence divergence = Divergence::of(state);
    const auto isUnsaved = [&divergence](const MemberState &one) {
        return divergence.includes(one.member.id) && !one.member.isLearner && !one.hasSnapshot();
    };
    const Step step =
        std::ranges::any_of(state.members, isUnsaved) ? Step::SaveSnapshot : Step::FindDifferingKeys;
    if (finding.memberId == 0)
        return {state.voterCount() <= 3 ? tr("No two members are known to have the same data.")
                                        : tr("No majority of the members has the same data."),
                evidence + u' ' +
                    tr("Save a snapshot of each member first, and replace none. Then find the differing "
                       "keys, and restore the cluster from the best snapshot."),
                step};
    return {
        tr("%1 has different data than the other members.").arg(MemberText::name(state, finding.memberId)),
        evidence + u' ' +
            tr("Save a snapshot of it first, and find the differing keys. If the majority is right, replace "
               "this member. Otherwise restore the cluster from that snapshot, after you have saved one of "
               "another member too."),
        step};
}

FindingText FindingText::ofCorruption(const ClusterFinding &finding, const ClusterState &state)
{
    const MemberState *const one = state.find(finding.memberId); // null if the member was removed
    const bool canCompare = state.voterCount() > 1;
    if (finding.memberId == 0 && canCompare && std::ranges::any_of(state.members, &MemberState::answers))
        return {tr("A CORRUPT alarm is active."),
                tr("The cluster refuses writes. etcd does not name the member that differs."),
                Step::FindDifferingKeys};
    if (finding.memberId == 0)
        return {tr("A CORRUPT alarm is active."),
                tr("The cluster refuses writes. A user with the root role can compare the members' data."),
                Step::SignIn};
    const QString name = MemberText::name(state, finding.memberId);
    if (one)
        return {tr("%1 has raised a CORRUPT alarm.").arg(name),
                canCompare ? tr("The cluster refuses writes. The alarm does not prove which member is wrong. "
                                "Compare the hashes, and save a snapshot of a member before you replace it. "
                                "Then disarm the alarm.")
                           : tr("The cluster refuses writes. Save a snapshot, then check its keys or restore "
                                "a backup, and disarm the alarm."),
                canCompare ? Step::FindDifferingKeys : Step::ShowMember};
    return {(state.isListed ? tr("The CORRUPT alarm of the removed member %1 is still raised.")
                            : tr("%1 has raised a CORRUPT alarm."))
                .arg(name),
            tr("The cluster refuses writes. That member is gone, so disarm the alarm.")};
}

} // namespace etcdscope
