// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/channel.h"
#include "core/client/rpc/hotdecoder.h"
#include "core/store/keystore.h"

#include "rpc.pb.h"

#include <memory>
#include <utility>
#include <vector>

namespace etcdscope::v3 {

/// A message whose parts lie in an arena. A full transaction has a thousand small parts. From the heap, they
/// cost more with each key of a long import, because they are fitted into the gaps between what stays.
template<class Message> class InArena final
{
public:
    InArena() = default;
    InArena(const InArena &other) { *m_message = *other; }
    InArena(InArena &&) noexcept = default;
    InArena &operator=(InArena other) noexcept
    {
        std::swap(m_arena, other.m_arena);
        std::swap(m_message, other.m_message);
        return *this;
    }

    [[nodiscard]] const Message &operator*() const { return *m_message; }
    [[nodiscard]] Message &operator*() { return *m_message; }
    [[nodiscard]] const Message *operator->() const { return m_message; }
    /// For Channel::call().
    [[nodiscard]] bool ParseFromArray(const void *data, int size)
    {
        return m_message->ParseFromArray(data, size);
    }

private:
    std::unique_ptr<google::protobuf::Arena> m_arena = std::make_unique<google::protobuf::Arena>();
    Message *m_message = Message::default_instance().New(m_arena.get());
};

using TxnAnswer = InArena<etcdserverpb::TxnResponse>;

/// etcd's KV service. The channel is borrowed. `deadline` is in milliseconds, 0 = none.
class Kv final
{
public:
    /// Size limit, in bytes, of answers that are decoded while they arrive. It is this high because such an
    /// answer is never in memory as a whole, and etcd sends up to 2 GiB.
    static constexpr qint64 largestPage = 2'147'483'647;

    explicit Kv(Channel &channel)
        : m_channel(channel)
    {
    }

    /// For `isAutomatic`, see CallInfo.
    [[nodiscard]] Call<etcdserverpb::RangeResponse> range(const ListQuery &query, bool isAutomatic = false);
    /// Opens a Range whose answer is decoded as it arrives: `decoder` gets each key at once. The decoder is
    /// borrowed and must outlive the stream. ListQuery::isStreamed chooses RangeStream (etcd 3.7, only over
    /// gRPC; Unsupported elsewhere).
    [[nodiscard]] std::unique_ptr<ServerStream> openRange(const ListQuery &query, RangeDecoder &decoder);
    /// If `request` only reads, the call says so, and a read-only session lets it pass. What the policy needs
    /// to know is taken from `request`, whatever `options` say.
    [[nodiscard]] Call<TxnAnswer> txn(const etcdserverpb::TxnRequest &request, CallOptions options);
    [[nodiscard]] Call<TxnAnswer> commit(const Transaction &transaction,
                                         std::shared_ptr<const CallPermit> permit = {});
    /// Discards the history before `revision`. With `physical`, the answer comes only when the space is free.
    [[nodiscard]] Call<etcdserverpb::CompactionResponse> compact(qint64 revision, bool physical = false,
                                                                 int deadline = 10'000);

private:
    Channel &m_channel;
};

} // namespace etcdscope::v3
