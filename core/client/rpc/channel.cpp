// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/channel.h"

#include "core/client/rpc/unarycall.h"

namespace etcdscope {

Call<QByteArray> Channel::unary(const Method &method, const google::protobuf::Message &request,
                                const CallOptions &options)
{
    return UnaryCall::start([&](MessageSink &sink) { return open(method, request, sink, options); }, this);
}

Error Channel::malformed()
{
    // The server answered, but what became of the request cannot be read from it.
    return {.kind = ErrorKind::Protocol,
            .fate = RequestFate::MaybeSent,
            .detail = QStringLiteral("the answer is not the message that was expected")};
}

} // namespace etcdscope
