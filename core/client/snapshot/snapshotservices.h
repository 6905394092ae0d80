// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/services.h"

#include <memory>

namespace etcdscope {

struct MemberFiles;
struct SnapshotContents;

/// Returns the services over a snapshot that was read: keys, leases, users, members and the facts of the
/// file. Every change fails with ErrorKind::ReadOnly, and nothing uses the network. There is no Maintenance,
/// because a file has no status of a member, and there are no locks. `member` is only carried.
[[nodiscard]] Services snapshotServices(const std::shared_ptr<const SnapshotContents> &contents,
                                        const std::shared_ptr<const MemberFiles> &member,
                                        Completeness completeness);

} // namespace etcdscope
