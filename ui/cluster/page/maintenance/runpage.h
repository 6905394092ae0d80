// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/maintenance/maintenancerun.h"
#include "ui/cluster/page/clusteractions.h"
#include "ui/cluster/page/maintenance/toolpage.h"

class QPushButton;

namespace etcdscope {

class GroupedList;

/// Shows a MaintenanceRun, which goes on while the page is hidden.
class RunPage final : public ToolPage
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RunPage)

public:
    /// All are borrowed.
    RunPage(MaintenanceRun &run, const ClusterState &state, const ClusterActions &actions);

    [[nodiscard]] MaintenanceRun &run() const { return *m_run; }
    [[nodiscard]] QString headline() const;

private:
    void refresh();
    [[nodiscard]] QString explanation() const;

    MaintenanceRun *const m_run;
    const ClusterState &m_cluster;
    GroupedList *m_steps;
    QPushButton *m_stop;
    QPushButton *m_stopWaiting;
    QPushButton *m_space;
    QPushButton *m_defragment;
};

} // namespace etcdscope
