// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rpc/channel.h"
#include "core/rpc/hotdecoder.h"
#include "core/v3/range.h"

#include "rpc.pb.h"

#include <memory>
#include <utility>
#include <vector>

namespace etcdscope::v3 {

/// All options of a Range request. The bounds on revisions are inclusive, 0 = no bound.
struct RangeQuery
{
    enum class Order { None, Ascending, Descending };
    enum class By { Key, Version, CreateRevision, ModRevision, Value };

    Range range;
    qint64 limit = 0;    ///< number of keys; 0 = no limit
    qint64 revision = 0; ///< read as of this revision; 0 = newest
    Order order = Order::None;
    By by = By::Key;
    bool serializable = false; ///< read from this member's own data, which may be old; works without a quorum
    bool keysOnly = false;
    bool countOnly = false;
    qint64 minModRevision = 0;
    qint64 maxModRevision = 0;
    qint64 minCreateRevision = 0;
    qint64 maxCreateRevision = 0;
    bool isAutomatic = false; ///< as CallInfo::isAutomatic; only for Kv::range()
};

struct PutQuery
{
    QByteArray key;
    QByteArray value = {};
    qint64 lease = 0;         ///< 0 detaches the key from its lease, unless ignoreLease is set
    bool previous = false;    ///< return the key as it was before
    bool ignoreValue = false; ///< keep the key's value; the key must exist, and `value` must be empty
    bool ignoreLease = false; ///< keep the key's lease; the key must exist, and `lease` must be 0
};

struct DeleteQuery
{
    Range range;
    bool previous = false; ///< return the keys as they were before
};

[[nodiscard]] etcdserverpb::RangeRequest toMessage(const RangeQuery &query);
[[nodiscard]] etcdserverpb::PutRequest toMessage(const PutQuery &query);
[[nodiscard]] etcdserverpb::DeleteRangeRequest toMessage(const DeleteQuery &query);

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
    [[nodiscard]] const Message *operator->() const { return m_message; }
    [[nodiscard]] Message *operator->() { return m_message; }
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

/// A transaction. If all comparisons are true, the operations of then() run, otherwise those of otherwise().
/// All of them get the same revision. By default the server accepts at most 128 operations.
class Txn final
{
public:
    /// Adds a comparison. v3messages::comparison() translates a Condition into one.
    Txn &when(const etcdserverpb::Compare &comparison);
    Txn &then(const RangeQuery &query);
    Txn &then(const PutQuery &query);
    Txn &then(const DeleteQuery &query);
    Txn &then(const Txn &nested);
    Txn &otherwise(const Txn &nested);
    Txn &otherwise(const RangeQuery &query);
    Txn &otherwise(const PutQuery &query);
    Txn &otherwise(const DeleteQuery &query);

    [[nodiscard]] const etcdserverpb::TxnRequest &message() const { return *m_message; }

    /// Whether neither branch can change anything.
    [[nodiscard]] bool onlyReads() const;

    /// Returns the key of the first operation, or else of the first comparison. For the log.
    [[nodiscard]] QByteArray firstKey() const;

private:
    InArena<etcdserverpb::TxnRequest> m_message;
};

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

    [[nodiscard]] Call<etcdserverpb::RangeResponse> range(const RangeQuery &query, int deadline = 10'000);

    /// Opens a Range whose single answer is decoded as it arrives: `decoder` gets each key at once. The
    /// decoder is borrowed and must outlive the stream. For `member`, see CallOptions.
    [[nodiscard]] std::unique_ptr<ServerStream> openRange(const RangeQuery &query, RangeDecoder &decoder,
                                                          int deadline = 60'000, const QUrl &member = {});

    /// The same with RangeStream (etcd 3.7, only over gRPC; Unsupported elsewhere). The answer has many
    /// messages. Only the last one has the header, `more` and `count`.
    [[nodiscard]] std::unique_ptr<ServerStream> openRangeStream(const RangeQuery &query,
                                                                RangeDecoder &decoder, int deadline = 60'000);

    /// If `txn` only reads, the call says so, and a read-only session lets it pass. What the policy needs to
    /// know is taken from `txn`, whatever `options` say.
    [[nodiscard]] Call<TxnAnswer> txn(const Txn &txn, CallOptions options);

    /// Discards the history before `revision`. With `physical`, the answer comes only when the space is free.
    [[nodiscard]] Call<etcdserverpb::CompactionResponse> compact(qint64 revision, bool physical = false,
                                                                 int deadline = 10'000);

private:
    Channel &m_channel;
};

} // namespace etcdscope::v3
