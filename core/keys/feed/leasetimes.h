// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/leasecountdown.h"

#include <QObject>
#include <QTimer>

#include <map>
#include <set>

namespace etcdscope {

/// Knows when the leases of the keys on screen end. A client can renew a lease silently, so the store is
/// asked again after a quarter of the lease's time. One lease is asked for at a time.
class LeaseTimes final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeaseTimes)

public:
    /// `leases` is borrowed.
    explicit LeaseTimes(Leases &leases, QObject *parent = nullptr);
    ~LeaseTimes() override;

    /// Replaces the leases that the store is asked for.
    void follow(const std::set<qint64> &ids);
    /// Null while the end is unknown, and for a lease that is over.
    [[nodiscard]] const LeaseCountdown *find(qint64 id) const;

signals:
    /// The store has said when this lease ends.
    void changed(qint64 id);

private:
    void askNext();
    void answered(qint64 id, const Result<LeaseState> &result);
    void take(const LeaseState &state);

    Leases &m_leases;
    std::map<qint64, LeaseCountdown> m_followed;
    Call<LeaseState> m_asking;
    QTimer m_next;
};

} // namespace etcdscope
