// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/keyindex.h"
#include "core/store/keystore.h"
#include "core/store/locks.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QObject>
#include <QString>

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// The keys of LockRecipe::TtlLeaderKey, found by their names among the keys that pass into an index. The
/// name of such a lock is its key. all() reads the keys that have changed. It also reads a leader's key again
/// after some seconds, because v2 can renew a TTL without telling watchers.
class TtlLeaderKeys final : public QObject, public Locks, public KeyListener
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TtlLeaderKeys)

public:
    /// Both are borrowed, and no key is loaded yet.
    TtlLeaderKeys(KeyStore &store, KeyIndex &index);
    ~TtlLeaderKeys() override;

    [[nodiscard]] LockRecipe recipe() const override { return LockRecipe::TtlLeaderKey; }
    [[nodiscard]] Call<std::vector<LockQueue>> all() override;
    [[nodiscard]] Call<LockQueue> queue(const QByteArray &name) override;
    /// Returns null: see canJoin().
    [[nodiscard]] std::unique_ptr<LockClaim> acquire(const QByteArray &, const LockOptions &) override
    {
        return nullptr;
    }
    /// Compares the value instead of the index, because each renewal may write the key.
    [[nodiscard]] Call<Position> remove(const Contender &contender) override;
    [[nodiscard]] std::unique_ptr<LockWatch> watch() override;
    void reconnect() override { keysForgotten(); }
    [[nodiscard]] QString nameProblem(const QByteArray &) const override { return {}; }
    [[nodiscard]] QByteArray place(const QByteArray &name) const override { return name; }

    void keyChanged(const Change &change) override;
    void keysForgotten() override;
    [[nodiscard]] bool awaitsKeysIn(QByteArrayView directory) const override
    {
        return directory.isEmpty() || directory.startsWith('/');
    }

signals:
    void touched();

private:
    struct Key
    {
        std::optional<Contender> leader; ///< empty = not read yet, or it has only the name of a leader key
        qint64 readAt = 0;               ///< as steadyNow()
        quint64 changed = 0;             ///< m_changes at its last change
        quint64 read = 0;                ///< the same when its last reading began
    };

    [[nodiscard]] Call<void> read(const QByteArray &key);
    [[nodiscard]] std::vector<LockQueue> queues() const;

    KeyStore &m_store;
    KeyIndex &m_index;
    std::map<QByteArray, Key> m_keys;
    quint64 m_changes = 0;
};

} // namespace etcdscope
