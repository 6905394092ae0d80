// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/cluster/health/clusterstate.h"

#include <QObject>

#include <vector>

namespace etcdscope {

/// Asks the voters for the hashes of their keys, and writes them to ClusterState::hashes. The arguments of
/// the constructor are borrowed.
class HashComparison final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HashComparison)

public:
    HashComparison(Maintenance &maintenance, ClusterState &state);

    /// Starts the comparison, and cancels a running one. `skipsStuck` leaves out voters whose reads hang.
    void start(bool skipsStuck);

signals:
    void memberAnswered();
    void finished();

private:
    [[nodiscard]] Call<KeysHash> hashKeys(const MemberAddress &address, Position at, bool isIdle);

    Maintenance &m_maintenance;
    ClusterState &m_state;
    std::vector<Call<void>> m_hashing;
};

} // namespace etcdscope
