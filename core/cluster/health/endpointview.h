// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/maintenance.h"
#include "core/store/members.h"

#include <vector>

namespace etcdscope {

struct EndpointView
{
    MemberStatus status = {};
    std::vector<Member> members = {}; ///< empty = not known
};

/// Whether the two are known to be different clusters. Equal cluster IDs do not rule that out:
/// --force-new-cluster keeps the ID, and servers with the same peer address and token get the same one.
[[nodiscard]] bool areDifferentClusters(const EndpointView &one, const EndpointView &other);

} // namespace etcdscope
