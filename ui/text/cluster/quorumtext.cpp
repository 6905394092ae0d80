// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/quorumtext.h"

#include "ui/text/cluster/membertext.h"
#include "ui/text/keytext.h"

#include <QLocale>
#include <QStringList>

namespace etcdscope {

namespace {

QStringList memberNames(const ClusterState &state, const std::vector<quint64> &ids)
{
    QStringList names;
    for (const quint64 id : ids)
        names += MemberText::name(state, id);
    return names;
}

} // namespace

QString QuorumText::names(const ClusterState &state, const std::vector<quint64> &ids)
{
    return QLocale().createSeparatedList(memberNames(state, ids));
}

QString QuorumText::summary(const ClusterState &state, const Scenario &scenario)
{
    const Quorum quorum = quorumOf(state.graph(), scenario);
    const QString counts =
        quorum.unknown == 0
            ? tr("%n voting member(s), %1 up, quorum is %2.", nullptr, quorum.voters)
                  .arg(quorum.up)
                  .arg(quorum.votesNeeded())
            : tr("%n voting member(s), %1 up, %2 unknown, quorum is %3.", nullptr, quorum.voters)
                  .arg(quorum.up)
                  .arg(quorum.unknown)
                  .arg(quorum.votesNeeded());
    if (quorum.writes == Prediction::No)
        return (quorum.up < quorum.votesNeeded()
                    ? tr("%1 Without quorum, writes fail until more members are up.")
                    : tr("%1 Writes fail until enough of them are connected and have a leader."))
            .arg(counts);
    if (quorum.writes == Prediction::Unknown)
        return tr("%1 Whether writes work is unknown.").arg(counts);
    if (quorum.spare)
        return (quorum.spare == 0 ? tr("%1 One failure would lose the quorum.")
                                  : tr("%1 %n member(s) may fail.", nullptr, *quorum.spare))
            .arg(counts);
    const QString critical = scenario.kind == Scenario::Kind::Now ? criticalMembers(state) : QString();
    return QString(tr("%1 Writes work.").arg(counts) + u' ' + critical).trimmed();
}

QString QuorumText::criticalMembers(const ClusterState &state)
{
    const QStringList critical = memberNames(state, votersWhoseStopGives(state.graph(), Prediction::No));
    if (critical.isEmpty())
        return {};
    return tr("If %1 stops, the cluster stops.")
        .arg(critical.join(tr(" or ", "between the names of members")));
}

QString QuorumText::whyPredictionIsUnknown(const ClusterState &state)
{
    const ClusterGraph graph = state.graph();
    if (!graph.hasAllMembers())
        return tr("The member list is unavailable.");
    const auto voters = [&graph](ClusterGraph::Vote vote) {
        std::vector<quint64> ids;
        for (const ClusterGraph::Node &node : graph.nodes()) {
            if (node.votes && node.vote == vote && node.state == ClusterGraph::State::Up)
                ids.push_back(node.id);
        }
        return ids;
    };
    if (const auto stopping = voters(ClusterGraph::Vote::MayEnd); !stopping.empty())
        return tr("The port of %1 has just closed, as it does during a shutdown.")
            .arg(names(state, stopping));
    if (const auto stuck = voters(ClusterGraph::Vote::OnlyForPresentLeader); !stuck.empty())
        return tr("The disk of %1 seems to hang, so its vote may be lost.").arg(names(state, stuck));
    const std::vector<quint64> ids = votersWithUnknownLinks(graph);
    if (const auto unproven = voters(ClusterGraph::Vote::Unproven); ids.empty() && !unproven.empty())
        return tr("Whether %1 can vote cannot be confirmed from here.").arg(names(state, unproven));
    std::vector<quint64> unseen;
    for (const ClusterGraph::Node &node : graph.nodes()) {
        if (node.votes && node.isOutOfReach)
            unseen.push_back(node.id);
    }
    if (ids.empty() && !unseen.empty() && graph.leaderId() != 0 && !graph.isLeaderInDoubt())
        return tr("Whether the disk of %1 works cannot be confirmed from here.").arg(names(state, unseen));
    if (ids.empty())
        return graph.leaderId() != 0 ? tr("No voting member has served a linearizable read.")
                                     : tr("It is not known yet which member leads.");
    return tr("The connections between %1 cannot be confirmed from here.").arg(names(state, ids));
}

QString QuorumText::stopOutcome(Prediction prediction)
{
    switch (prediction) {
    case Prediction::Yes:
        return tr("OK", "the cluster goes on if this member stops");
    case Prediction::No:
        return tr("Would lose quorum");
    case Prediction::Unknown:
        break;
    }
    return tr("Unknown", "what happens if this member stops");
}

QString QuorumText::linkDown(const ClusterState &state, const ClusterGraph::Ends &ends)
{
    QStringList pair = memberNames(state, {ends.first, ends.second});
    pair.sort();
    return tr("%1 and %2 are not connected.").arg(pair.front(), pair.back());
}

QString QuorumText::peerUrls(const ClusterState &state, const ClusterGraph::Ends &ends)
{
    QStringList sentences;
    for (const auto &[from, to] : {ends, std::pair(ends.second, ends.first)}) {
        if (const MemberState *const target = state.find(to))
            sentences += tr("%1 must reach %2 at %3.")
                             .arg(MemberText::name(state, from), MemberText::name(state, to),
                                  shortName(target->member.peerUrls.join(u", ").toUtf8()));
    }
    return sentences.join(u' ');
}

QString QuorumText::whyMemberChangeMayFail(const ClusterState &state, quint64 except)
{
    std::vector<quint64> missing;
    for (const MemberState *one : state.missingVoters()) {
        if (one->member.id != except && one->hangs())
            return MemberText::hangSentence(state, *one) + u' ' +
                   tr("etcd does not notice that, and may accept a change that stops the cluster.");
        if (one->member.id != except)
            missing.push_back(one->member.id);
    }
    if (!missing.empty())
        return tr("Unreachable: %1. To protect quorum, the cluster may reject this change. Start the "
                  "missing members first, or remove them if they are permanently lost.")
            .arg(memberNames(state, missing).join(tr(", ")));
    for (const auto &[ends, broken] : state.brokenLinks) {
        if (!broken.symptom.isConfirmed || broken.link.touches(except))
            continue;
        if (const quint64 moved = broken.link.unreachable; moved != 0)
            return tr("%1 cannot be reached at its peer URL. To protect quorum, the cluster may reject this "
                      "change. If the member has a new address, use Update Peer URLs first.")
                .arg(MemberText::name(state, moved));
        return tr("%1 To protect quorum, the cluster may reject this change. Repair that link first.")
            .arg(linkDown(state, ends));
    }
    return {};
}

} // namespace etcdscope
