// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/clustermonitor.h"
#include "ui/cluster/page/clusteractions.h"
#include "ui/cluster/page/maintenance/toolpage.h"

#include <optional>

namespace etcdscope {

class GroupedList;

/// The alarms of the cluster, one row for each member and kind.
class AlarmsPage final : public ToolPage
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AlarmsPage)

public:
    /// Everything is borrowed.
    AlarmsPage(const ClusterMonitor &monitor, const ClusterActions &actions);

    [[nodiscard]] std::optional<Alarm> selected() const;
    /// What an alarm of this kind does to the cluster, as a sentence.
    [[nodiscard]] static QString effectOf(const QByteArray &kind);

private:
    void refresh();

    const ClusterState &m_cluster;
    GroupedList *m_list;
    QWidget *m_disarm;
};

} // namespace etcdscope
