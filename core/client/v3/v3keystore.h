// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v3/operationlimit.h"
#include "core/store/keystore.h"

#include <QVersionNumber>

#include <memory>
#include <optional>

namespace etcdscope {

class Channel;

/// The keys of etcd's v3 API. Position is the revision.
class V3KeyStore final : public KeyStore
{
    Q_OBJECT

public:
    explicit V3KeyStore(std::shared_ptr<Channel> channel, QObject *parent = nullptr);
    ~V3KeyStore() override;

    /// Call this for the version of each member that may answer. features() has only what all of them can
    /// do. Until the first call, it does not promise leases without values.
    void noteVersion(const QByteArray &version);
    /// Says that the server has not told its version. Until noteVersion(), commit() then finds out what the
    /// server knows before it uses a newer field; see olderservers.h.
    void noteHiddenVersion() { m_isVersionHidden = true; }

    [[nodiscard]] Api api() const override { return Api::V3; }
    [[nodiscard]] StoreFeatures features() const override;
    [[nodiscard]] Call<ReadResult> get(const QByteArray &key, const ReadOptions &options) override;
    [[nodiscard]] std::unique_ptr<Listing> list(const ListQuery &query) override;
    [[nodiscard]] std::unique_ptr<ChangeStream> watch(const WatchQuery &query) override;
    [[nodiscard]] Call<TransactionResult> commit(const Transaction &transaction) override;
    [[nodiscard]] int pageLimit() const override;
    [[nodiscard]] LinkSpeed linkSpeed() const override;

private:
    [[nodiscard]] Call<TransactionResult> send(const Transaction &transaction);

    std::shared_ptr<Channel> m_channel;
    OperationLimit m_operationLimit;
    QVersionNumber m_oldestVersion; // null = none is known
    bool m_isVersionHidden = false;
    bool m_takesProgress = true;
    std::optional<bool> m_leasesWithoutValues;
    std::optional<bool> m_streams;
};

} // namespace etcdscope
