// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/entry.h"

#include <QByteArray>
#include <QHash>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class KeySpace;

/// The seconds that the keys of a table had left at one moment.
struct TableExpiries
{
    std::vector<qint64> leases = {};                  ///< ascending
    std::vector<std::optional<qint64>> ofLeases = {}; ///< the seconds left for each of `leases`
    QHash<QByteArray, qint64> ofKeys = {};            ///< seconds left by key, in a store without leases (v2)

    /// Returns QueriedKey::never if the key does not expire, and nothing if its lease was not read.
    [[nodiscard]] std::optional<qint64> secondsLeft(const Entry &entry) const;
};

/// Finds out how long the keys of a table have left, for a filter on @ttl.
class TableExpiryReader final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TableExpiryReader)

public:
    explicit TableExpiryReader(KeySpace &keys);
    ~TableExpiryReader() override;

    /// Reads the remaining times, unless the last result is still fresh. `leases` must be ascending.
    void refresh(const QByteArray &prefix, const std::vector<qint64> &leases);
    void forget();
    /// Null before the first answer.
    [[nodiscard]] const std::shared_ptr<const TableExpiries> &expiries() const { return m_expiries; }

signals:
    /// There is a new answer, or the last one has become old.
    void expiriesChangedOrStale();

private:
    KeySpace &m_keys;
    std::shared_ptr<const TableExpiries> m_expiries;
    Call<void> m_asking;
    QTimer m_fresh;
};

} // namespace etcdscope
