// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/members.h"

#include <vector>

namespace etcdscope {

struct RestoreTask;

/// The members of the task, one per peer URL, with learners last. A restored 3.4 database also has the former
/// members. If two records of one member disagree on its client URLs, these are left empty.
[[nodiscard]] std::vector<Member> distinctMembers(const RestoreTask &task);
/// Whether the member's role is unknown. In the database of etcd 3.5.1 to 3.5.19, a member that joined later
/// stays nameless and is never promoted.
[[nodiscard]] bool hasUnknownRole(const Member &member, const RestoreTask &task);
/// Whether the member gets the snapshot, and so becomes a voter. By default, learners and members that never
/// started do not.
[[nodiscard]] bool getsSnapshot(const Member &member, const RestoreTask &task);
/// The ID that etcd derives from these members' peer URLs and --initial-cluster-token.
[[nodiscard]] quint64 restoredClusterId(const std::vector<Member> &members, const QString &token);

} // namespace etcdscope
