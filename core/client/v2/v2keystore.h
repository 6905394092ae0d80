// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/keysapi.h"
#include "core/store/keystore.h"
#include "core/store/wholettlstore.h"

#include <QSet>

#include <memory>

namespace etcdscope {

class V2TtlCache;

/// The keys of etcd's v2 API. Position is the store's index (X-Etcd-Index). A directory is an Entry of its
/// own, whose key ends in '/'.
///
/// A linearizable read would add an entry to the raft log, so v2::Consistency::Monotonic takes its place.
/// Only after a write with an unknown outcome is that key read through the quorum.
///
/// commit() accepts a single step that changes one key or directory, with conditions on that same key.
/// Everything else ends with ErrorKind::Unsupported before anything is sent.
/// - A PutStep that keeps the time to live reads it first and writes under prevIndex, so that no change in
///   between is overwritten. After such a change it starts again, or the conditions fail.
/// - A removed directory counts as one entry, whatever it contained.
/// - A PutStep never replaces a directory by a key or a key by a directory. It ends with Conflict.
class V2KeyStore final : public KeyStore, public WholeTtlStore
{
    Q_OBJECT

public:
    explicit V2KeyStore(std::shared_ptr<v2::Client> client, QObject *parent = nullptr);
    ~V2KeyStore() override;

    [[nodiscard]] Api api() const override { return Api::V2; }
    [[nodiscard]] StoreFeatures features() const override;
    [[nodiscard]] Call<ReadResult> get(const QByteArray &key, const ReadOptions &options) override;
    [[nodiscard]] std::unique_ptr<Listing> list(const ListQuery &query) override;
    [[nodiscard]] std::unique_ptr<ChangeStream> watch(const WatchQuery &query) override;
    [[nodiscard]] Call<TransactionResult> commit(const Transaction &transaction) override;
    [[nodiscard]] Call<Entry> createInOrder(const QByteArray &directory, const QByteArray &value,
                                            const TimeToLive &timeToLive) override;
    [[nodiscard]] int pageLimit() const override;
    [[nodiscard]] Call<std::optional<qint64>> findWholeTtl(const QByteArray &key) override;
    void markAsTimeLeft(const QByteArray &key, Position position) override;

private:
    v2::KeysApi m_keys;
    std::shared_ptr<int> m_polls;                  ///< number of running long polls of all watches
    std::shared_ptr<QSet<QByteArray>> m_unsettled; ///< keys whose last write may or may not have happened
    std::shared_ptr<V2TtlCache> m_ttls;
};

} // namespace etcdscope
