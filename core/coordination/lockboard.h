// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/locks.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// All locks of a store, and the claims that this program has on them. The locks are read again whenever
/// somebody takes, releases or waits for one. They are also read now and then, because a LockWatch may leave
/// out renewals. Nothing is read before start(). Destroying the board does not release claims.
class LockBoard final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LockBoard)

public:
    /// `locks` is borrowed and must outlive this object.
    explicit LockBoard(Locks &locks, QObject *parent = nullptr);
    ~LockBoard() override;

    [[nodiscard]] Locks &locks() const { return m_locks; }

    void start();
    [[nodiscard]] bool isStarted() const { return bool(m_watch); }
    /// A paused board reads only for refresh() and for its claims. It catches up when the pause ends.
    void setPaused(bool isPaused);
    /// Reads the locks now.
    void refresh();

    [[nodiscard]] bool isRead() const { return m_isRead; }                          ///< at least once
    [[nodiscard]] const std::vector<LockQueue> &queues() const { return m_queues; } ///< by name
    /// Why the last attempt to read failed. queues() still has the older data.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    /// Milliseconds until the contender's key expires, counted from the last reading; 0 when it should be
    /// gone. Empty = it does not expire.
    [[nodiscard]] std::optional<qint64> timeLeft(const Contender &contender) const;

    /// Takes ownership of a claim on one of these locks. The claim stays after it has ended, until dismiss().
    LockClaim *adopt(std::unique_ptr<LockClaim> claim);
    [[nodiscard]] std::vector<LockClaim *> claims() const;
    /// Returns the claim that has the contender's key, or null.
    [[nodiscard]] LockClaim *claimOf(const Contender &contender) const;
    void dismiss(LockClaim *claim);

    /// Calls Locks::remove() and reads the locks again.
    [[nodiscard]] Call<Position> remove(const Contender &contender);

signals:
    /// queues(), isRead() or error() has changed.
    void changed();
    void claimChanged(etcdscope::LockClaim *claim);

private:
    void schedule();
    void taken(Result<std::vector<LockQueue>> queues);

    Locks &m_locks;
    std::vector<LockQueue> m_queues;
    std::vector<std::unique_ptr<LockClaim>> m_claims;
    std::unique_ptr<LockWatch> m_watch;
    Call<std::vector<LockQueue>> m_reading;
    QElapsedTimer m_sinceRead;
    QTimer m_soon;
    QTimer m_poll;
    std::optional<Error> m_error;
    bool m_isRead = false;
    bool m_readsAgain = false;
    bool m_isPaused = false;
};

} // namespace etcdscope
