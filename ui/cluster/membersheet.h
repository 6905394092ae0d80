// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clustermonitor.h"
#include "ui/workspace/sheet.h"

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;

namespace etcdscope {

/// Asks before a change of the members, and shows what it does to the quorum. It follows the cluster while it
/// is open.
class MemberSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MemberSheet)

public:
    /// `monitor` is borrowed. With AddLearner the user may choose a voter instead. With MoveLeader the user
    /// may choose another member.
    MemberSheet(WriteTarget &target, const ClusterMonitor &monitor, const MemberChange &change);

    [[nodiscard]] MemberChange change() const;
    /// For the command line of a new member; etcd does not store them before its start. They may be empty.
    [[nodiscard]] QString name() const;
    [[nodiscard]] QString clientUrl() const;
    /// While the change is under way, it cannot be confirmed again.
    void setSending(bool isSending);

signals:
    void confirmed();

protected:
    void confirm() override { emit confirmed(); }
    [[nodiscard]] QString objection() const override;
    [[nodiscard]] QString typed() const override;

private:
    void buildFields();
    void follow();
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
    QLabel *m_facts;
    QLabel *m_problem;
    MessageBar *m_danger;
    ConfirmationField *m_confirmation;
    bool m_isSending = false;
};

} // namespace etcdscope
