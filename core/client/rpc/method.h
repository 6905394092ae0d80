// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace google::protobuf {
class Message;
}

namespace etcdscope {

/// One remote procedure of etcd: its path on each transport, and whether it can change anything. methods.h
/// lists all of them.
struct Method
{
    enum class Kind {
        Unary,        ///< one request, one answer
        ServerStream, ///< one request, and answers until the server ends the call
        BidiStream,   ///< requests and answers until either side ends the call
    };

    const char *name;        ///< the gRPC path without its leading slash: "etcdserverpb.KV/Range"
    const char *gatewayPath; ///< the path after the gateway's prefix: "/kv/range"; null = not in the gateway
    bool mutates;            ///< true for Txn, but see CallOptions::readOnly
    const google::protobuf::Message &(*reply)(); ///< returns the default instance of the reply
    Kind kind = Kind::Unary;
};

} // namespace etcdscope
