// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/keyindex.h"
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

/// Finds v2 leader keys (LockRecipe::TtlLeaderKey) by name among the keys of an index. Each key is one lock.
/// all() reads the keys that have changed. It also reads a leader's key again after some seconds, because v2
/// can renew a TTL without notifying watchers.
class TtlLeaderKeys final : public QObject, public Locks, public KeyListener
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TtlLeaderKeys)

public:
    /// Create it before the index has loaded any key.
    TtlLeaderKeys(KeyStore &store, KeyIndex &index);
    ~TtlLeaderKeys() override;

    [[nodiscard]] LockRecipe recipe() const override { return LockRecipe::TtlLeaderKey; }
    [[nodiscard]] Call<std::vector<LockQueue>> all() override;
    /// Returns null, because this program cannot join such an election. See canJoin().
    [[nodiscard]] std::unique_ptr<LockClaim> acquire(const QByteArray &, const LockOptions &) override
    {
        return nullptr;
    }
    /// Deletes the key if its value is unchanged. Its v2 index is not compared: each renewal may change it.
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
    void leaderKeysChanged();

private:
    struct Key
    {
        std::optional<Contender> leader; ///< empty = not read yet, or it only has a leader key's name
        qint64 readAt = 0;               ///< steadyNow() at the last read
        quint64 changed = 0;             ///< m_changes when the key last changed
        quint64 read = 0;                ///< `changed` at the last read; if they differ, read again
    };

    [[nodiscard]] Call<void> read(const QByteArray &key);
    [[nodiscard]] std::vector<LockQueue> queues() const;

    KeyStore &m_store;
    KeyIndex &m_index;
    std::map<QByteArray, Key> m_keys;
    quint64 m_changes = 0;
};

} // namespace etcdscope
