// SPDX-License-Identifier: Apache-2.0
#include "ui/text/cluster/hashtext.h"

#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"

#include <QStringList>

namespace etcdscope {

QString HashText::of(const ClusterState &state)
{
    const HashCheck &check = state.hashes;
    QStringList lines;
    if (check.hashes.size() < 2)
        lines += tr("Nothing was compared, because only one voting member could be queried.");
    else if (!check.isComparable())
        lines += tr("The hashes cannot be compared, because the members have compacted to "
                    "different revisions. Try again in a moment.");
    else
        lines += tr("%1 of %2 voting members were checked, and have the same data at revision %3.")
                     .arg(check.hashes.size())
                     .arg(state.voterCount())
                     .arg(formatNumber(check.at.value));
    for (const MemberState &one : state.members) {
        const quint64 id = one.member.id;
        if (const auto hash = check.hashes.find(id); hash != check.hashes.end())
            lines += tr("%1: keys (HashKV) %2, whole database now (Hash) %3")
                         .arg(MemberText::name(state, id), QString::number(hash->second.hash),
                              QString::number(check.databases.at(id)));
        else if (!one.member.isLearner)
            lines += tr("%1: unreachable, not checked").arg(MemberText::name(state, id));
    }
    return lines.join(u'\n');
}

} // namespace etcdscope
