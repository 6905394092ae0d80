// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/write.h"
#include "core/edit/writes/writeoutcome.h"

#include <vector>

namespace etcdscope {

class KeyStore;

/// etcd denies a transaction as a whole, and names neither the key nor the cause. This asks the server about
/// each write, with a transaction whose comparison cannot hold, so nothing is written. The answer has one
/// Denial for each write. Requires features().transactions.
[[nodiscard]] Call<std::vector<Denial>> findDenials(KeyStore &store, const std::vector<Write> &writes);

} // namespace etcdscope
