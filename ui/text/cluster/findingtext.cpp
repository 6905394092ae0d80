// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/findingtext.h"

#include "core/client/net/endpoints/unixendpoint.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"

#include <QLocale>
#include <QStringList>
#include <algorithm>

namespace etcdscope {

FindingText FindingText::of(const ClusterFinding &finding, const ClusterState &state, bool mayLackLogin)
{
    FindingText text = wording(finding, state, mayLackLogin);
    if (text.word.isEmpty())
        text.word = text.headline;
    text.finding = finding;
    using enum ClusterFinding::Kind;
    const bool isSlow = QList{SlowDisk, SlowLog, SlowCommit, SlowPeers}.contains(finding.kind);
    if (isSlow && finding.memberId == state.leaderId && state.runningVoters().size() > 1 && !state.isV2) {
        text.advice +=
            u' ' + tr("It is the leader, so it slows the whole cluster. Move the leader to another member.");
        text.step = Step::MoveLeader;
    }
    if (finding.kind == CutOff && text.step == Step::ShowPeerUrls)
        text.finding.link = std::minmax(finding.memberId, state.leaderId);
    return text;
}

FindingText FindingText::of(const Cause &cause, const ClusterState &state, bool mayLackLogin)
{
    using enum ClusterFinding::Kind;
    FindingText text = of(cause.finding, state, mayLackLogin);
    QStringList others;
    QStringList details{text.details};
    for (const ClusterFinding &effect : cause.effects) {
        const FindingText part = of(effect, state, false);
        if (effect.kind == MemberDown || effect.kind == NeverStarted || effect.kind == QuorumAtRisk ||
            effect.kind == WritesFail ||
            (effect.kind == EndpointStrays && cause.finding.kind != MembersDropped) ||
            (effect.kind == LinkDown && cause.finding.kind == LinkDown) ||
            (effect.is(FindingTraits::OutOfReach) && state.members.size() > 1))
            text.headline += u' ' + part.headline;
        else if (effect.kind == cause.finding.kind && (effect.memberId != 0 || !effect.endpoint.isEmpty()))
            others += effect.memberId != 0 ? MemberText::name(state, effect.memberId)
                                           : endpointText(effect.endpoint);
        else
            details += part.headline;
        details += part.details;
    }
    if (!others.isEmpty())
        text.headline += u' ' + tr("The same applies to %1.").arg(QLocale().createSeparatedList(others));
    details.removeAll(QString());
    details.removeDuplicates();
    text.details = details.join(u'\n');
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
    case Split:
        text.advice = QString(text.advice + u' ' + text.details + u' ' + text.fix).trimmed();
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
    case Step::SaveSnapshot:
        return tr("Save Snapshot…");
    case Step::FindDifferingKeys:
        return tr("Find Differing Keys…");
    case Step::ShowDowngrade:
        return tr("Show Downgrade");
    case Step::Defragment:
        return tr("Defragment Member…");
    case Step::ShowMember:
        return tr("Show Member");
    case Step::ShowPeerUrls:
        return tr("Show Peer URLs");
    case Step::UpdatePeerUrls:
        return tr("Update Peer URLs…");
    case Step::AddMember:
        return tr("Add Member…");
    case Step::MoveLeader:
        return tr("Move Leader…");
    case Step::ReplaceMember:
        return tr("Replace Member…");
    case Step::EditConnection:
        return tr("Edit Connection…");
    case Step::SignInThere:
        return tr("Sign In There");
    case Step::Connect:
        return tr("Connect There");
    case Step::SwitchCluster:
        return tr("Switch as Read-Only");
    case Step::SignIn:
        return finding.kind == ClusterFinding::Kind::LoginRequired ? tr("Sign In…") : tr("Sign In As…");
    case Step::CopySource:
        return tr("Copy Link");
    }
    return {};
}

} // namespace etcdscope
