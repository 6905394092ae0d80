// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/endpointview.h"

#include <algorithm>

namespace etcdscope {

namespace {

const Member *listedMember(const EndpointView &view, quint64 id)
{
    const auto found = std::ranges::find(view.members, id, &Member::id);
    return found == view.members.end() ? nullptr : &*found;
}

/// Whether `view` has a leader, and lists itself but not `other`. Without a leader, its list may just be old.
bool hasLeaderAndExcludes(const EndpointView &view, const EndpointView &other)
{
    return view.status.leaderId != 0 && listedMember(view, view.status.memberId) &&
           !listedMember(view, other.status.memberId);
}

} // namespace

bool areDifferentClusters(const EndpointView &one, const EndpointView &other)
{
    if (one.status.clusterId == 0 || other.status.clusterId == 0)
        return false;
    if (one.status.clusterId != other.status.clusterId)
        return true;
    if (one.status.memberId == other.status.memberId) {
        const Member *const first = listedMember(one, one.status.memberId);
        const Member *const second = listedMember(other, one.status.memberId);
        return first && second && (first->name != second->name || first->clientUrls != second->clientUrls);
    }
    return one.status.leaderId != other.status.leaderId &&
           (hasLeaderAndExcludes(one, other) || hasLeaderAndExcludes(other, one));
}

} // namespace etcdscope
