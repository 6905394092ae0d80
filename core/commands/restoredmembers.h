// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/members.h"

#include <vector>

namespace etcdscope {

struct RestoreTask;

/// Returns the task's members, learners last. Records that share a peer URL are merged, because a restored
/// 3.4 database also lists its former members. If they disagree on the client URLs, those are left empty.
[[nodiscard]] std::vector<Member> distinctMembers(const RestoreTask &task);
/// Whether the database cannot show if the member is a voter or a learner. etcd 3.5.1 to 3.5.19 store neither
/// the name nor the promotion of a member that joined later.
[[nodiscard]] bool hasUnknownRole(const Member &member, const RestoreTask &task);
/// Whether the member gets the snapshot, and so becomes a voter. By default, learners and members that never
/// started do not.
[[nodiscard]] bool getsSnapshot(const Member &member, const RestoreTask &task);
/// Returns the cluster ID that etcd derives from these members' peer URLs and --initial-cluster-token.
[[nodiscard]] quint64 restoredClusterId(const std::vector<Member> &members, const QString &token);

} // namespace etcdscope
