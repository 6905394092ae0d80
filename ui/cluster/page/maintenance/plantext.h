// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/maintenance/maintenanceplan.h"
#include "core/commands/shellcommand.h"
#include "ui/widgets/lists/groupedlist.h"

#include <QCoreApplication>
#include <QWidget>

namespace etcdscope {

/// The words for the steps of a MaintenancePlan.
struct PlanText
{
    Q_DECLARE_TR_FUNCTIONS(PlanText)

public:
    /// Makes a list with a row for each step. Both are borrowed. The owner calls
    /// GroupedList::setNumberedRows().
    enum class Columns { Step, Space, StateAndSpace };
    [[nodiscard]] static GroupedList *newList(const MaintenancePlan &plan, const ClusterState &state,
                                              Columns shown, QWidget *parent);
    [[nodiscard]] static QString name(const MaintenancePlan &plan, const MaintenanceStep &step,
                                      const ClusterState &state);
    /// Empty if the plan skips no voter.
    [[nodiscard]] static QString skippedVoters(const MaintenancePlan &plan, const ClusterState &state);
    /// The same work for a shell, without the checks. Each command runs only if the former has succeeded.
    [[nodiscard]] static QString commands(const MaintenancePlan &plan, const ClusterState &state,
                                          EtcdctlAccess access);

private:
    [[nodiscard]] static ListCell progress(const MaintenanceStep &step);
    [[nodiscard]] static QString figures(const MaintenanceStep &step, const ClusterState &state);
};

} // namespace etcdscope
