// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/divergencetext.h"

#include "core/cluster/health/divergence/divergence.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/quorumtext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"

#include <QStringList>

#include <algorithm>

namespace etcdscope {

QString DivergenceText::figures(const ClusterState &state)
{
    QStringList sentences;
    for (const MemberState &one : state.members) {
        const QString name = MemberText::name(state, one.member.id);
        if (const auto &count = one.keyCount)
            sentences += tr("%1: revision %2, %3.", "m1, 6, 5 keys")
                             .arg(name, formatNumber(count->revision), keysText(count->keys));
        else if (one.answers())
            sentences += tr("%1: revision %2.").arg(name, formatNumber(one.status->position.value));
    }
    return sentences.join(u' ');
}

QString DivergenceText::whyDataIsAtRisk(const ClusterState &state, const MemberChange &change)
{
    const bool removes = change.kind == MemberChange::Kind::Remove;
    const MemberState *const leaving = removes ? state.find(change.id) : nullptr;
    // A member that has never joined has none of the cluster's data.
    if (leaving ? leaving->reach == MemberState::Reach::NeverStarted : !change.adds())
        return {};
    const Divergence divergence = Divergence::of(state);
    const auto isSuspected = [](const MemberState &one) { return one.evidence.diverged.isSuspected(); };
    if (state.hashes.open > 0 || std::ranges::any_of(state.members, isSuspected))
        return tr("The members' data is being compared.");
    if (divergence.members.empty()) {
        const bool isCorrupt = std::ranges::count(state.alarms, QByteArray("CORRUPT"), &Alarm::kind) > 0;
        return isCorrupt && leaving && state.hashes.hashes.size() < 2
                   ? tr("A CORRUPT alarm does not prove which member is wrong. Use Compare Hashes first.")
                   : QString();
    }
    if (!divergence.hasMajority)
        return tr(
            "No majority of the members has the same data, so this could lose the only complete copy. Save a "
            "snapshot of each member, then restore the cluster from the best one.");
    const QString odd = QuorumText::names(state, divergence.members);
    if (!leaving)
        return divergence.includes(state.leaderId) ? tr("A new member would copy the leader's data, which "
                                                        "differs from the majority. Move the leader first.")
                                                   : QString();
    if (!leaving->isKnownToRun())
        return {};
    if (!divergence.includes(change.id)) // a learner is no part of the majority, and blocks a replacement
        return leaving->member.isLearner
                   ? QString()
                   : tr("This member has the data of the majority. Replace %1 first.").arg(odd);
    return leaving->hasSnapshot() ? QString()
                                  : tr("%1 may have keys that the others lack. Save a snapshot of it first.")
                                        .arg(MemberText::name(state, change.id));
}

} // namespace etcdscope
