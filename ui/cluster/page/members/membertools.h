// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/clustermonitor.h"
#include "ui/cluster/page/clusteractions.h"

#include <QHash>
#include <QObject>
#include <QWidget>

namespace etcdscope {

class MemberSheet;
class ReplaceMemberPage;
class Session;
class SheetStack;
class WriteTarget;

/// Changes the members of a cluster for the Cluster page, which owns it. It asks in a sheet, sends the
/// change, and shows a failure in the sheets' message bar. It remembers the name and client URL that the user
/// has typed for a new member, because etcd knows neither until that member has started.
class MemberTools final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MemberTools)

public:
    /// The references are borrowed.
    MemberTools(Session &session, WriteTarget &target, SheetStack &sheets, const ClusterActions &actions,
                QObject *parent);

    /// Presents the sheet for a change. `selected` is the member that it concerns, and may be null.
    void ask(MemberChange::Kind kind, const MemberState *selected);
    /// Requests the page that guides through replacing `selected`. An unfinished replacement continues
    /// instead.
    void replaceMember(const MemberState *selected);
    [[nodiscard]] bool isReplacementPage(const QWidget *page) const;
    /// Enables the actions that change members, or gives the reason why not. `wasPageOpened` is false until
    /// the Cluster page has been shown.
    void updateActions(const MemberState *selected, bool wasPageOpened);

    /// Call this with each new state of the monitor. It links what the user has typed to the new members'
    /// IDs.
    void identifyNewMembers();
    /// The command that starts a member that was added. Empty if the member has ever started.
    [[nodiscard]] QString startCommand(const MemberState &one) const;

signals:
    /// The receiver shows `page`, and gives it a parent.
    void pageRequested(QWidget *page);
    void copyRequested(const QString &commands);
    void messageRequested(const QString &text);
    /// The cluster has accepted a change. This is emitted before its sheet closes.
    void changeApplied(const etcdscope::MemberChange &change);

private:
    /// What the user has typed for the command line of a new member.
    struct Newcomer
    {
        QString name;
        QString clientUrl;
    };

    [[nodiscard]] const ClusterState &state() const { return m_monitor.state(); }
    void send(MemberSheet &sheet);

    Session &m_session;
    ClusterMonitor &m_monitor;
    WriteTarget &m_target;
    SheetStack &m_sheets;
    const ClusterActions &m_actions;
    ReplaceMemberPage *m_replacement = nullptr; // made when it is needed
    QHash<QString, Newcomer> m_unlisted;        // by peer address, until the member is listed
    QHash<quint64, Newcomer> m_newcomers;       // by ID, which outlasts a change of the address
};

} // namespace etcdscope
