// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"

namespace etcdscope {

class KeyStore;
class Members;

/// Whether `store` is behind `etcd grpc-proxy --namespace`, so that its database file also has keys that it
/// does not show. A gRPC proxy that does not let this user find out counts too. The call never fails.
[[nodiscard]] Call<bool> mayBeNamespaced(KeyStore &store, Members &members);

} // namespace etcdscope
