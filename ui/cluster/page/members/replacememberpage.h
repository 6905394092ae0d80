// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/members.h"
#include "ui/cluster/page/maintenance/toolpage.h"

#include <QString>
#include <QStringList>

class QPlainTextEdit;

namespace etcdscope {

class ClusterMonitor;
class GroupedList;
struct ClusterActions;
struct MemberState;

/// Guides through replacing a voting member. The page sends nothing itself. It derives the current step from
/// the member list, so a step may also be done with etcdctl.
class ReplaceMemberPage final : public ToolPage
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReplaceMemberPage)

public:
    /// Both are borrowed.
    ReplaceMemberPage(const ClusterMonitor &monitor, const ClusterActions &actions);

    /// Starts over. The successor has the name and addresses of `old` until setSuccessor() is called.
    void start(const Member &old);
    void setSuccessor(const QString &name, const QStringList &peerUrls);
    /// The old member is gone, its successor does not vote yet, and the user has not closed the guide.
    [[nodiscard]] bool isUnfinished() const;

signals:
    void changeRequested(const etcdscope::MemberChange &change, const QString &successorName);
    void copyRequested(const QString &text);

private:
    enum class Step { Remove, Add, Start, Promote, Verify };

    [[nodiscard]] const MemberState *successor() const;
    [[nodiscard]] Step currentStep() const;
    [[nodiscard]] QString stepName(Step step) const;
    [[nodiscard]] QString instructions() const;
    [[nodiscard]] QString whyStepIsBlocked() const;
    [[nodiscard]] QString joinFlags() const;
    void refresh();
    void runCurrentStep();

    const ClusterMonitor &m_monitor;
    const ClusterActions &m_actions;
    quint64 m_oldId = 0; // 0 = the guide is closed
    quint64 m_newId = 0; // 0 = the successor was not listed yet
    QString m_oldName;
    QString m_name;
    QStringList m_peerUrls;
    GroupedList *m_steps = nullptr;
    QPlainTextEdit *m_flags;
    QPushButton *m_next = nullptr;
};

} // namespace etcdscope
