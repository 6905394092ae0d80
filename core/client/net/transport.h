// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

/// How this program talks to the v3 API.
enum class Transport {
    Auto,    ///< gRPC, or the JSON gateway where something on the way lets only HTTP/1.1 pass
    Grpc,    ///< only gRPC
    Gateway, ///< only etcd's JSON gateway
};

} // namespace etcdscope
