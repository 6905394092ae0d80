// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/clustermonitor.h"
#include "ui/workspace/sheets/effectsheet.h"

namespace etcdscope {

/// Asks before a change of the members, and shows what it does to the quorum. It follows the cluster while it
/// is open.
class MemberSheet final : public EffectSheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MemberSheet)

public:
    /// `monitor` is borrowed. With AddLearner the user may choose a voter instead. With MoveLeader the user
    /// may choose another member. With Remove it starts a comparison of hashes, and waits for the result.
    MemberSheet(WriteTarget &target, ClusterMonitor &monitor, const MemberChange &change);

    /// For AddLearner in place of a removed member: enters the name, and asks only for it and the peer
    /// addresses.
    void presetSuccessor(const QString &name);

    [[nodiscard]] MemberChange change() const;
    /// For the command line of a new member; etcd does not store them before its start. They may be empty.
    [[nodiscard]] QString name() const;
    [[nodiscard]] QString clientUrl() const;

private:
    void buildFields();
    [[nodiscard]] Effect effect() const;
    [[nodiscard]] QString problem() const;
    [[nodiscard]] QString danger() const;
    [[nodiscard]] QString consequence() const;
    [[nodiscard]] QString addressProblem() const;

    const ClusterMonitor &m_monitor;
    const MemberChange m_change;
    // Null where the change does not need them.
    QLineEdit *m_name = nullptr;
    QLineEdit *m_peers = nullptr;
    QLineEdit *m_client = nullptr;
    QCheckBox *m_learner = nullptr;
    QComboBox *m_successor = nullptr;
};

} // namespace etcdscope
