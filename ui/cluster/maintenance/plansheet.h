// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clustermonitor.h"
#include "core/maintenance/maintenanceplan.h"
#include "ui/workspace/effectsheet.h"

#include <QList>
#include <QUrl>

class QCheckBox;
class QComboBox;
class QLineEdit;

namespace etcdscope {

class GroupedList;

/// Asks before a compaction, a defragmentation or the way out of NOSPACE, and lists the steps.
class PlanSheet final : public EffectSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PlanSheet)

public:
    enum class Purpose { Compact, Defragment, Recover };

    /// `monitor` is borrowed. `member` is the only one to defragment; 0 = all.
    PlanSheet(WriteTarget &target, const ClusterMonitor &monitor, Purpose purpose, quint64 member);

    [[nodiscard]] const MaintenancePlan &plan() const { return m_plan; }
    /// The addresses that the plan needs and that have not got the login so far. The sheet names them.
    [[nodiscard]] QList<QUrl> strangers() const;

signals:
    void copyRequested();

protected:
    [[nodiscard]] QString typed() const override { return {}; } // one number is soon typed again

private:
    [[nodiscard]] Effect makePlan();
    [[nodiscard]] Position choosePosition(Effect &effect) const;
    void judgeMembers(Effect &effect) const;

    const ClusterMonitor &m_monitor;
    const ClusterState &m_state;
    const Purpose m_purpose;
    const quint64 m_member;
    MaintenancePlan m_plan;
    // Null where the purpose does not need them.
    QLineEdit *m_number = nullptr;
    QComboBox *m_meaning = nullptr;
    QCheckBox *m_physical = nullptr;
    GroupedList *m_steps;
};

} // namespace etcdscope
