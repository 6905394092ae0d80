// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/chained.h"
#include "core/client/rpc/channel.h"
#include "core/store/maintenance.h"

#include "rpc.pb.h"

namespace etcdscope::v3 {

/// Returns the status of the member that `channel` reaches. Works without a quorum.
[[nodiscard]] Call<etcdserverpb::StatusResponse> askStatus(Channel &channel);

/// Finds a connection to the member, and returns the options of calls that use it. `deadline` is in
/// milliseconds; 0 = calls wait as long as it takes.
[[nodiscard]] Call<CallOptions> connectToMember(Channel &channel, const MemberAddress &member, int deadline);

/// Sends a request to this member and to no other.
template<class Reply, class Request>
[[nodiscard]] Call<Reply> callMember(Channel &channel, const MemberAddress &member, const Method &method,
                                     const Request &request, int deadline)
{
    return chained<Reply>(connectToMember(channel, member, deadline), &channel,
                          [&channel, &method, request](const Result<CallOptions> &options) {
                              return options ? channel.call<Reply>(method, request, *options)
                                             : answered<Reply>(options.error());
                          });
}

} // namespace etcdscope::v3
