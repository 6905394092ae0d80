// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/clustermonitor.h"
#include "core/cluster/maintenance/maintenanceplan.h"
#include "ui/workspace/fields/typedrevision.h"
#include "ui/workspace/sheets/effectsheet.h"

#include <QList>
#include <QUrl>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QShowEvent;

namespace etcdscope {

class GroupedList;
class NoteLine;
class SessionUsage;

/// Asks before a compaction, a defragmentation or the way out of NOSPACE, and lists the steps.
class PlanSheet final : public EffectSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PlanSheet)

public:
    enum class Purpose { Compact, Defragment, Recover };

    /// `monitor` and `usage` are borrowed. `member` is the only one to defragment; 0 = all.
    PlanSheet(WriteTarget &target, const ClusterMonitor &monitor, SessionUsage &usage, Purpose purpose,
              quint64 member);

    [[nodiscard]] const MaintenancePlan &plan() const { return m_plan; }
    /// The addresses that the plan needs and that have not got the login so far. The sheet names them.
    [[nodiscard]] QList<QUrl> strangers() const;
    /// Enters the revision of a compaction. Does nothing for another purpose.
    void keepSince(qint64 revision);

signals:
    void copyRequested();

protected:
    [[nodiscard]] QString typed() const override { return {}; } // one number is soon typed again
    void showEvent(QShowEvent *event) override;

private:
    [[nodiscard]] Effect makePlan();
    [[nodiscard]] Position choosePosition(Effect &effect) const;
    void addStallWarning(Effect &effect) const;
    void judgeMembers(Effect &effect) const;
    void sayGain(Effect &effect, Position position) const;
    void showCulprit();
    void recountAfterDeletions();

    const ClusterMonitor &m_monitor;
    const ClusterState &m_state;
    SessionUsage &m_usage;
    KeySpace &m_keys;
    const Purpose m_purpose;
    const quint64 m_member;
    MaintenancePlan m_plan;
    RevisionReader m_reader;
    qint64 m_historyStart = 0; // 0 = not known
    qint64 m_recountedAt = 0;  // the cluster's revision then, so that a count that fails is not repeated
    // Null where the purpose does not need them.
    QLineEdit *m_revision = nullptr;
    QLineEdit *m_count = nullptr;
    QComboBox *m_meaning = nullptr;
    QCheckBox *m_physical = nullptr;
    NoteLine *m_culprit = nullptr;
    GroupedList *m_steps;
};

} // namespace etcdscope
