// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/knowncluster.h"

#include <algorithm>

namespace etcdscope {

KnownMember *KnownCluster::find(quint64 memberId)
{
    const auto found = std::ranges::find(members, memberId, &KnownMember::id);
    return found == members.end() ? nullptr : &*found;
}

const KnownMember *KnownCluster::find(quint64 memberId) const
{
    const auto found = std::ranges::find(members, memberId, &KnownMember::id);
    return found == members.end() ? nullptr : &*found;
}

QString KnownCluster::nameOf(quint64 memberId) const
{
    if (const KnownMember *const known = find(memberId); known && !known->name.isEmpty())
        return known->name;
    return memberId == 0 ? QString() : QString::number(memberId, 16);
}

} // namespace etcdscope
