// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <memory>

namespace etcdscope {

/// Another store as it was at one position. Nothing changes in it, and it refuses writes. So everything that
/// shows the keys of a store can show the past.
class PastStore final : public KeyStore
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PastStore)

public:
    /// `store` is borrowed and has StoreFeatures::history.
    PastStore(KeyStore &store, Position at);

    [[nodiscard]] Api api() const override { return m_store.api(); }
    [[nodiscard]] StoreFeatures features() const override { return m_store.features(); }
    [[nodiscard]] int pageLimit() const override { return m_store.pageLimit(); }
    [[nodiscard]] LinkSpeed linkSpeed() const override { return m_store.linkSpeed(); }
    [[nodiscard]] Call<ReadResult> get(const QByteArray &key, const ReadOptions &options = {}) override;
    [[nodiscard]] std::unique_ptr<Listing> list(const ListQuery &query) override;
    [[nodiscard]] std::unique_ptr<ChangeStream> watch(const WatchQuery &query) override;
    [[nodiscard]] Call<TransactionResult> commit(const Transaction &transaction) override;

signals:
    /// A read has found that the position is gone. That read fails with Unsupported, so that nobody tries
    /// again. Connect with a queued connection to destroy this store.
    void compacted();

private:
    class PastListing;

    [[nodiscard]] Error noted(Error error);
    template<class T> [[nodiscard]] Call<T> pinned(Call<T> call);

    KeyStore &m_store;
    const Position m_at;
};

} // namespace etcdscope
