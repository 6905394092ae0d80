// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/clustermonitor.h"
#include "ui/cluster/page/clusteractions.h"
#include "ui/cluster/page/maintenance/toolpage.h"

#include <optional>

namespace etcdscope {

class GroupedList;

/// Whether the cluster can go back by one minor version, and how far that is. It asks the cluster while it is
/// shown.
class DowngradePage final : public ToolPage
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DowngradePage)

public:
    /// Everything is borrowed.
    DowngradePage(const ClusterMonitor &monitor, Maintenance &maintenance, const ClusterActions &actions);

    /// What a new downgrade would go to: one minor version below that of the newest member, such as "3.5".
    /// The target of one that is under way is ClusterState::downgradeTarget().
    [[nodiscard]] QByteArray targetVersion() const;
    [[nodiscard]] bool isPossible() const { return m_validated && m_validated->ok(); }
    [[nodiscard]] bool isUnderWay() const;
    [[nodiscard]] bool isKnownToBeOff() const;
    /// The trap of this cluster's version, as sentences that follow others; empty if it has none.
    [[nodiscard]] QString warning() const;
    void validate();

signals:
    void validated();

private:
    void refresh();

    const ClusterState &m_cluster;
    Maintenance &m_maintenance;
    Call<void> m_validating;
    std::optional<Result<void>> m_validated;
    GroupedList *m_list;
};

} // namespace etcdscope
