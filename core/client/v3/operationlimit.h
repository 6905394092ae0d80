// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/keystore.h"

#include <QObject>

#include <functional>
#include <utility>
#include <vector>

namespace etcdscope {

/// Finds out the server's `--max-txn-ops`, which etcd does not tell. After the first transaction that is
/// refused for its number of operations, it searches the exact limit with at most eight transactions that
/// only read. So the server counts one short burst of invalid requests, and not one for each feature that
/// meets the limit. V3KeyStore owns this object.
class OperationLimit final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(OperationLimit)

public:
    using Send = std::function<Call<TransactionResult>(const Transaction &)>;

    explicit OperationLimit(Send send);

    /// etcd's default, until the server has shown a lower limit.
    [[nodiscard]] int value() const { return m_value; }
    /// Sends a transaction. If it has too many operations, the error is delivered once value() is the limit.
    [[nodiscard]] Call<TransactionResult> commit(const Transaction &transaction);

private:
    void probe(const QByteArray &key, int accepted, int refused);
    void finishSearch();

    const Send m_send;
    int m_value = StoreFeatures().transactionLimit;
    bool m_isKnown = false;
    Call<TransactionResult> m_probing;
    std::vector<std::pair<Promise<TransactionResult>, Error>> m_waiting; // refused, until the search ends
};

} // namespace etcdscope
