// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/entry.h"

#include <vector>

namespace etcdscope {

class KeyStore;
class Leases;

/// Returns the first of `entries` with which another client waits for a lock or an election of
/// LockRecipe::Etcd; empty if there is none. Such a key must not be deleted, see
/// ContenderRemoval::WaiterWouldNotNotice. A queue that cannot be read has no waiters, and the answer is
/// never an error.
[[nodiscard]] Call<QByteArray> findWaitingKey(KeyStore &store, const Leases &leases,
                                              const std::vector<Entry> &entries);

} // namespace etcdscope
