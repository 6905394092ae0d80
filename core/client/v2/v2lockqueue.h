// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/keysapi.h"
#include "core/store/locks.h"

#include <QByteArray>

#include <vector>

namespace etcdscope {

/// Reads the queue of one lock from its directory: its keys, lowest name first. python-etcd compares names
/// too, so the lowest name holds the lock. This is also true on servers before 2.2, which do not pad the
/// names of in-order keys. Subdirectories belong to other locks: "a/b" lies in the directory of "a".
[[nodiscard]] LockQueue queueOf(const v2::Node &directory, const QByteArray &name, Position position);

/// Returns the queues of all locks below `prefix` that have at least one contender, by name. `root` is the
/// directory `prefix`.
[[nodiscard]] std::vector<LockQueue> queuesOf(const v2::Node &root, const QByteArray &prefix,
                                              Position position);

} // namespace etcdscope
