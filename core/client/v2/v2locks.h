// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/keysapi.h"
#include "core/store/locks.h"

#include <map>

namespace etcdscope {

class V2LockFeed;

/// Locks in the layout of python-etcd and python-aio-etcd. Each contender has an in-order key
/// `<prefix>/<name>/<20-digit index>`, whose value is its token: 32 hexadecimal digits, unique to the
/// contender. The lowest key holds the lock. Only a claim makes quorum reads. The names "/a" and "a" mean the
/// same lock.
class V2Locks final : public Locks
{
public:
    static QByteArray defaultPrefix() { return QByteArrayLiteral("/_locks"); }
    static QByteArray electionPrefix() { return QByteArrayLiteral("/_elections"); }

    explicit V2Locks(v2::KeysApi keys, QByteArray prefix = defaultPrefix());
    ~V2Locks() override;

    [[nodiscard]] Call<std::vector<LockQueue>> all() override;
    [[nodiscard]] Call<LockQueue> queue(const QByteArray &name);
    [[nodiscard]] std::unique_ptr<LockClaim> acquire(const QByteArray &name,
                                                     const LockOptions &options) override;
    [[nodiscard]] Call<Position> remove(const Contender &contender) override;
    [[nodiscard]] std::unique_ptr<LockWatch> watch() override;
    [[nodiscard]] LockRecipe recipe() const override;
    [[nodiscard]] std::unique_ptr<Locks> below(const QByteArray &prefix) const override;
    void reconnect() override;
    [[nodiscard]] QString nameProblem(const QByteArray &name) const override;
    [[nodiscard]] QByteArray place(const QByteArray &name) const override;
    /// Elections: locks in the same layout below electionPrefix(). They replace the module /mod/v2/leader,
    /// which etcd 2.0 removed.
    [[nodiscard]] Locks *candidacies() override;

private:
    [[nodiscard]] std::shared_ptr<V2LockFeed> feed(const QByteArray &directory);

    const v2::KeysApi m_keys;
    const QByteArray m_prefix;
    std::map<QByteArray, std::weak_ptr<V2LockFeed>> m_feeds; // by the directory that each feed watches
    std::unique_ptr<V2Locks> m_candidacies;                  // created on first use
    QObject m_context;                                       // for calls with a second step
};

} // namespace etcdscope
