// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v3/v3keepalive.h"
#include "core/store/keystore.h"
#include "core/store/locks.h"

#include <QList>
#include <QPointer>
#include <QTimer>

#include <memory>
#include <optional>

namespace etcdscope {

/// A claim on a lock of LockRecipe::Etcd or LockRecipe::SingleKey: a key with a lease of its own.
///
/// The claim writes the keys itself and does not call etcd's Lock service. That call blocks, tells nothing
/// about the queue, and gives up the place in the queue when its connection breaks.
///
/// Only one read decides that the lock is held: it finds the claim's own key and no older key, at one
/// revision. A watch merely says when to read again. The same read settles a write whose answer was lost.
class V3LockClaim final : public LockClaim
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(V3LockClaim)

public:
    /// `leases` is borrowed.
    V3LockClaim(V3Leases &leases, LockRecipe recipe, QByteArray name, LockOptions options);

    [[nodiscard]] QByteArray key() const override { return m_created != 0 ? m_key : QByteArray(); }
    void renew() override;
    void release() override;
    [[nodiscard]] Call<Position> proclaim(const QByteArray &value) override;

    /// Reads the lock again now.
    void look();

private:
    /// The lock as one read has found it.
    struct Sighting
    {
        std::optional<Entry> entry; ///< of m_key; with SingleKey it may be somebody else's
        int older = 0;              ///< keys before ours; only counted once m_created is known
        Position position;
    };

    void granted(const Result<LeaseState> &lease);
    void write();
    [[nodiscard]] Call<Sighting> read() const;
    void looked(const Result<Sighting> &sighting);
    void takePlace(int ahead, Position position);
    void watchFrom(Position position);
    void tick();
    void giveBack();
    [[nodiscard]] Call<qint64> revokeLease() const;
    void meet(const std::optional<Error> &error);
    void end(State state, std::optional<Error> error = std::nullopt);
    [[nodiscard]] bool isConfirmed() const;
    [[nodiscard]] Call<TransactionResult> commit(const Transaction &transaction) const;

    V3Leases &m_leases;
    const LockRecipe m_recipe;
    const std::shared_ptr<CallPermit> m_permit; // null if the session was read-only from the start
    const qint64 m_begun;                       // as steadyNow()
    qint64 m_lease = 0;
    QByteArray m_key;
    qint64 m_created = 0; // create revision of m_key; 0 = the key is not known to be ours
    bool m_isOutOfPatience = false;
    std::unique_ptr<V3KeepAlive> m_keepAlive;
    std::unique_ptr<ChangeStream> m_watch;
    Call<LeaseState> m_granting;
    Call<TransactionResult> m_writing;
    Call<Sighting> m_looking;
    Call<qint64> m_revoking;
    Backoff m_backoff{300, 5'000}; // of m_again
    QTimer m_again;                // until the next look, or the next attempt to release
    QTimer m_tick;
};

/// Makes the claims of one session.
class V3LeaseLocks final : public LeaseLocks
{
public:
    /// `leases` is borrowed.
    explicit V3LeaseLocks(V3Leases &leases)
        : m_leases(leases)
    {
    }

    [[nodiscard]] std::unique_ptr<LockClaim> acquire(LockRecipe recipe, const QByteArray &name,
                                                     const LockOptions &options) override;
    void reconnect() override;

private:
    V3Leases &m_leases;
    QList<QPointer<V3LockClaim>> m_claims;
};

} // namespace etcdscope
