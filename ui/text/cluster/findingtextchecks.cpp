// SPDX-License-Identifier: Apache-2.0
//
// The texts of failed health checks, and of findings that are grouped by their cause.
#include "core/net/unixendpoint.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

FindingText FindingText::of(const Cause &cause, const ClusterState &state, bool mayLackLogin)
{
    using enum ClusterFinding::Kind;
    FindingText text = of(cause.finding, state, mayLackLogin);
    QStringList others;
    QStringList details{text.details};
    for (const ClusterFinding &effect : cause.effects) {
        const FindingText part = of(effect, state, false);
        if (effect.kind == MemberDown || effect.kind == NeverStarted || effect.kind == QuorumAtRisk ||
            effect.kind == EndpointStrays || (effect.kind == NothingAnswers && state.members.size() > 1))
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

FindingText FindingText::ofSplit(const ClusterFinding &finding, const ClusterState &state)
{
    const QString address = endpointText(finding.endpoint);
    const bool isMember = finding.memberId != 0;
    FindingText text{tr("%1 belongs to a different cluster.")
                         .arg(isMember ? MemberText::name(state, finding.memberId) : address),
                     tr("Clients of %1 see other data.").arg(address)};
    text.details = finding.words.isEmpty() ? tr("%1 has a leader and a member list of its own.").arg(address)
                                           : tr("%1 reports the cluster ID %2.").arg(address, finding.words);
    text.fix = isMember
                   ? tr("Save a snapshot of both sides, because each may have writes that the other lacks. "
                        "Then stop the member that has split off. While the others have a quorum, remove it "
                        "there, and add it again with an empty data directory.")
                   : tr("If these clusters are meant to be separate, give each its own connection. Otherwise "
                        "save a snapshot of each, keep one, and add the other servers to it as new members.");
    return text;
}

FindingText FindingText::ofCheck(const ClusterFinding &finding, const ClusterState &state)
{
    using enum ClusterFinding::Kind;
    if (finding.kind == Split)
        return ofSplit(finding, state);
    if (finding.kind == EndpointStrays)
        return {
            tr("No member of this cluster answers at %1.").arg(endpointText(finding.endpoint)),
            tr("If its member was removed, also remove the endpoint from your connections and clients. After "
               "--force-new-cluster, do not start the former members with their old data.")};
    const MemberState *const one = state.find(finding.memberId);
    if (!one)
        return {};
    const auto say = [&](const QString &headline, const QString &advice, Step next = Step::ShowMember) {
        return FindingText{headline.arg(MemberText::name(state, finding.memberId)), advice, next};
    };
    switch (finding.kind) {
    case CertificateInvalid:
        return say(one->error && one->error->tlsCause == TlsCause::NotYetValid
                       ? tr("The certificate of %1 is not valid yet.")
                       : tr("The certificate of %1 has expired."),
                   tr("Clients cannot connect to it. Renew the certificate, or check the clocks."));
    case Diverged:
        return say(
            tr("%1 has different data than the other members."),
            tr("Its revision %1 at applied index %2 does not match theirs. Find the differing keys, then "
               "replace the member that is wrong.")
                .arg(formatNumber(one->status.value_or(MemberStatus()).position.value),
                     formatNumber(one->appliedIndex())),
            Step::FindDifferingKeys);
    case CutOff:
        return say(tr("%1 is cut off from the leader."),
                   tr("Check the network between the members in both directions, and this member's log."));
    case ReadsFail:
        if (state.isV2)
            return say(tr("%1 serves stale v2 keys."),
                       tr("Its index stays behind that of the other members. Check for a stuck disk or a "
                          "broken link to the leader."));
        return say(tr("%1 does not serve linearizable reads."),
                   tr("It reports its status, but client requests hang. Check for a stuck disk, a running "
                      "defragmentation, or a broken link to the leader."));
    case Stalled:
        return say(tr("%1 has stopped applying changes."),
                   tr("It stays at applied index %1. Check its disk and its link to the leader.")
                       .arg(formatNumber(one->appliedIndex())));
    case ListDiffers:
        return say(tr("%1 has a different member list."),
                   tr("Compare “etcdctl member list” on each endpoint before you change any member."));
    case SlowDisk:
        return say(
            tr("%1 has a slow disk."),
            tr("WAL fsync p99 is %1, and has stayed above 100 ms. Give etcd a faster or dedicated disk.")
                .arg(MemberText::figure(Figure::LogSync, finding.figure)));
    default:
        return {};
    }
}

} // namespace etcdscope
