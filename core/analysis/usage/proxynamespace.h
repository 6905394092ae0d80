// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

namespace etcdscope {

class KeyStore;
class Members;

/// Whether `store` is behind `etcd grpc-proxy --namespace`, so that the database file also has hidden keys.
/// Also true for a gRPC proxy if the user lacks the rights to find out. The call never fails.
[[nodiscard]] Call<bool> mayBeNamespaced(KeyStore &store, Members &members);

} // namespace etcdscope
