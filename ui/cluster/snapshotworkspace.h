// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/store/members.h"
#include "ui/widgets/listcell.h"
#include "ui/workspace/workspace.h"

#include <vector>

class QAction;
class QKeyEvent;

namespace etcdscope {

class ActionRegistry;
class GroupedList;
class Link;
class NoteLine;
class ObjectCheckTool;
class PageStack;
class Session;

/// Takes the place of the Cluster workspace in a snapshot: the facts of the file, and the members that it
/// lists. It asks no member anything.
class SnapshotWorkspace final : public Workspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SnapshotWorkspace)

public:
    /// Both are borrowed and must outlive the workspace. `session` is that of a snapshot.
    SnapshotWorkspace(Session &session, ActionRegistry &registry, QWidget *parent = nullptr);

    [[nodiscard]] QString title() const override { return tr("Cluster"); }
    [[nodiscard]] QIcon icon() const override;
    void focusFirst() override;
    void showJob(const Job &job) override;

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void showPage(QWidget *page);
    [[nodiscard]] QWidget *buildOverview();
    [[nodiscard]] QWidget *buildFacts(QWidget *parent);
    [[nodiscard]] QString checksumText() const;
    [[nodiscard]] ListCell cell(const QByteArray &row, int column) const;

    Link &m_link;
    QAction *m_showUsage;
    QAction *m_saveReport;
    PageStack *m_pages; // the overview is the first
    ObjectCheckTool *m_objectCheck = nullptr;
    NoteLine *m_learnerNote = nullptr;
    GroupedList *m_list = nullptr;
    std::vector<Member> m_members;
    Call<std::vector<Member>> m_listing;
};

} // namespace etcdscope
