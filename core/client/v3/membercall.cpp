// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/membercall.h"

#include "core/base/async/foreachcall.h"
#include "core/client/net/pinnedconnection.h"
#include "core/client/rpc/methods.h"

#include "rpc.pb.h"

#include <QSet>

#include <memory>

namespace etcdscope::v3 {

namespace {

// Behind a TCP load balancer, each new connection may reach another member. Give up after this many.
constexpr int maxConnections = 20;
// Status requests sent at once, to check that only the wanted member answers. Six also cover all connections
// of Qt's pool, which matters for the JSON gateway, where a connection cannot be pinned.
constexpr size_t statusRequests = 6;

Call<CallOptions> tryConnection(Channel &channel, quint64 memberId, CallOptions options, int attempt)
{
    using etcdserverpb::StatusResponse;
    options.pinned = std::make_shared<PinnedConnection>();
    const auto seen = std::make_shared<QSet<quint64>>();
    const auto ask = [&channel, options, seen](size_t) {
        return withoutValue(
            channel.call<StatusResponse>(methods::status, etcdserverpb::StatusRequest(), options),
            [seen](const StatusResponse &status) { seen->insert(status.header().member_id()); });
    };
    const auto judge = [&channel, memberId, options, seen, attempt](const Result<void> &asked) {
        if (!asked)
            return answered<CallOptions>(notSent(asked.error()));
        if (*seen == QSet{memberId})
            return answered<CallOptions>(options);
        if (seen->size() > 1 || attempt == maxConnections)
            return answered<CallOptions>(MemberAddress::otherMember());
        return tryConnection(channel, memberId, options, attempt + 1);
    };
    return chained<CallOptions>(forEachCall(statusRequests, statusRequests, &channel, ask), &channel, judge);
}

} // namespace

Call<etcdserverpb::StatusResponse> askStatus(Channel &channel)
{
    CallOptions options;
    options.deadline = 5'000;
    return channel.call<etcdserverpb::StatusResponse>(methods::status, etcdserverpb::StatusRequest(),
                                                      options);
}

Call<CallOptions> connectToMember(Channel &channel, const MemberAddress &member, int deadline)
{
    CallOptions options;
    options.member = member.endpoint;
    options.deadline = deadline;
    options.connection = deadline == 0 ? ConnectionKind::Patient : ConnectionKind::Usual;
    return member.id == 0 ? answered<CallOptions>(options) : tryConnection(channel, member.id, options, 1);
}

} // namespace etcdscope::v3
