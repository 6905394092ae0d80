// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/tableexpiries.h"

#include "core/base/async/foreachcall.h"
#include "core/base/result.h"
#include "core/base/steadytime.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/index/keyindex.h"
#include "core/keys/query/querymatcher.h"
#include "core/store/leasecountdown.h"

#include <QByteArrayView>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

std::optional<qint64> TableExpiries::secondsLeft(const Entry &entry) const
{
    if (entry.lease == 0)
        return ofKeys.value(entry.key, QueriedKey::never);
    const auto found = std::ranges::lower_bound(leases, entry.lease.stored());
    if (found == leases.end() || *found != entry.lease.stored())
        return std::nullopt;
    return ofLeases[size_t(found - leases.begin())];
}

TableExpiryReader::TableExpiryReader(KeySpace &keys)
    : m_keys(keys)
{
    m_fresh.setSingleShot(true);
    connect(&m_fresh, &QTimer::timeout, this, &TableExpiryReader::expiriesChangedOrStale);
}

TableExpiryReader::~TableExpiryReader() = default;

void TableExpiryReader::refresh(const QByteArray &prefix, const std::vector<qint64> &leases)
{
    constexpr size_t callsAtOnce = 8;
    if (m_asking.isActive() || m_fresh.isActive())
        return;
    const auto next = std::make_shared<TableExpiries>();
    if (m_keys.leases()) {
        next->leases = leases;
        next->ofLeases.resize(leases.size());
    } else {
        m_keys.index().visit(prefix, [&, now = steadyNow()](QByteArrayView key, const KeyIndex::Row &row) {
            if (row.expires != 0)
                next->ofKeys.insert(key.toByteArray(), std::max<qint64>(row.expires - now, 0) / 1'000);
            return key.startsWith(prefix);
        });
    }
    m_asking = forEachCall(next->leases.size(), callsAtOnce, this, [this, next](size_t i) -> Call<void> {
        if (!m_keys.leases())
            return answered(Result<void>());
        return withoutValue(m_keys.leases()->state(next->leases[i], false),
                            [next, i](const LeaseState &state) {
                                const qint64 now = steadyNow();
                                next->ofLeases[i] = LeaseCountdown::start(state, now).secondsLeft(now);
                            });
    });
    // After an error the other leases stay unknown, and their rows count as skipped.
    m_asking.then(this, [this, next](const Result<void> &) {
        m_expiries = next;
        // Read again after 2 s plus 10 ms per lease, which averages at most 100 requests a second.
        m_fresh.start(2'000 + 10 * int(next->leases.size()));
        emit expiriesChangedOrStale();
    });
}

void TableExpiryReader::forget()
{
    m_asking.cancel();
    m_fresh.stop();
    m_expiries.reset();
}

} // namespace etcdscope
