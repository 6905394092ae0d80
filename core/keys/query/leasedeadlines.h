// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/leasecountdown.h"

#include <QHash>
#include <QObject>
#include <QPointer>

#include <deque>
#include <vector>

namespace etcdscope {

class EntryBatch;

/// The seconds that are left, by the id of the lease.
using LeaseSeconds = QHash<qint64, qint64>;

/// Provides the remaining TTLs for many keys, with one request per lease. Another client can renew a lease
/// silently, so a result is cached only for a quarter of the TTL, between 2 s and a minute.
class LeaseDeadlines final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LeaseDeadlines)

public:
    /// `leases` may be destroyed at any time; null = the store has none, and no time is known.
    explicit LeaseDeadlines(Leases *leases);

    /// Returns the remaining TTLs of the leases in `batch`. Overlapping calls are served one after another.
    [[nodiscard]] Call<LeaseSeconds> requestSecondsLeft(const EntryBatch &batch);
    /// False for a snapshot, see Leases::countsDown().
    [[nodiscard]] bool leaseTtlsCountDown() const { return m_countsDown; }

private:
    struct Question
    {
        std::vector<qint64> ids;
        Promise<LeaseSeconds> promise;
    };

    void startNextRequest();
    void storeDeadline(qint64 id, const LeaseState &state);
    void finishRequest(const Result<void> &asked);

    const QPointer<Leases> m_leases;
    const bool m_hadLeases;
    const bool m_countsDown;
    QHash<qint64, LeaseCountdown> m_deadlines;
    std::deque<Question> m_questions; // the first is being served, and the others wait
    Call<void> m_asking;
};

} // namespace etcdscope
