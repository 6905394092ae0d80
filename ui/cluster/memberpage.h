// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"
#include "ui/cluster/clusteractions.h"
#include "ui/workspace/itempage.h"

class QPlainTextEdit;

namespace etcdscope {

class GroupedList;
class NoteLine;

/// All figures of one member. For a member that was never started, the command that starts it.
class MemberPage final : public ItemPage
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MemberPage)

public:
    explicit MemberPage(const ClusterActions &actions);

    /// Call this again whenever the state has changed. `v2` is asked for the member's statistics; it may be
    /// null. `command` is empty for a member that was started.
    void showMember(const ClusterState &state, const MemberState &one, Maintenance *v2,
                    const QString &command);

signals:
    void copyRequested(const QString &text);

private:
    NoteLine *m_note;
    QPlainTextEdit *m_command;
    GroupedList *m_table;
    quint64 m_id = 0;
    Statistics m_rows;
    Statistics m_statistics;
    Call<Statistics> m_asking;
};

} // namespace etcdscope
