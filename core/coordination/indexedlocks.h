// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/keyindex.h"
#include "core/store/keyranges.h"
#include "core/store/keystore.h"
#include "core/store/locks.h"

#include <QObject>

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// The locks of one recipe of v3, found by their shape among the keys that pass into an index. The owner adds
/// this object to the index as a listener. An index has neither values nor create revisions, so all() reads
/// the keys that have changed since its last call.
class IndexedLocks final : public QObject, public Locks, public KeyListener
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(IndexedLocks)

public:
    /// `store` and `claims` are borrowed.
    IndexedLocks(LockRecipe recipe, KeyStore &store, LeaseLocks &claims);

    [[nodiscard]] LockRecipe recipe() const override { return m_recipe; }
    [[nodiscard]] Call<std::vector<LockQueue>> all() override;
    /// Only where canJoin(). remove() is not for LockRecipe::Kubernetes.
    [[nodiscard]] std::unique_ptr<LockClaim> acquire(const QByteArray &name,
                                                     const LockOptions &options) override;
    [[nodiscard]] Call<Position> remove(const Contender &contender) override;
    [[nodiscard]] std::unique_ptr<LockWatch> watch() override;
    void reconnect() override { emit touched(); }
    [[nodiscard]] QString nameProblem(const QByteArray &name) const override;
    [[nodiscard]] QByteArray place(const QByteArray &name) const override;

    void keyChanged(const Change &change) override;
    void keysForgotten() override;
    [[nodiscard]] bool awaitsKeysIn(QByteArrayView directory) const override;
    /// Forgets the keys whose changes no index reports any more.
    void keepWithin(const KeyRanges &ranges);

signals:
    void touched();

private:
    void touch(const QByteArray &key);
    [[nodiscard]] Call<std::vector<LockQueue>> readTouched(quint64 begun);
    [[nodiscard]] std::optional<Contender> contenderOf(const Entry &entry) const;
    [[nodiscard]] LockQueue etcdQueue(const QByteArray &name) const;
    [[nodiscard]] std::vector<LockQueue> queues() const;

    const LockRecipe m_recipe;
    KeyStore &m_store;
    LeaseLocks &m_claims;
    std::map<QByteArray, Contender> m_contenders; // by key
    std::map<QByteArray, quint64>
        m_touched; // keys to read, each with the value of m_touches at its last change
    quint64 m_touches = 0;
    bool m_wasRead = false;
};

} // namespace etcdscope
