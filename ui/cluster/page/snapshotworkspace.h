// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/members.h"
#include "ui/widgets/lists/listcell.h"
#include "ui/workspace/workspace.h"

#include <memory>
#include <vector>

class QAction;
class QKeyEvent;

namespace etcdscope {

class ActionRegistry;
class GroupedList;
class Link;
class MemberFilesPage;
class NoteLine;
class ObjectCheckTool;
class OpenTabs;
class OutcomeMatching;
class PageStack;
class RestoreCommandsView;
class Session;
class SessionObservers;
struct MemberFiles;

/// Takes the place of the Cluster workspace in a snapshot: the facts of the file, and the members that it
/// lists. In a data directory, a MemberFilesPage stands before these. It asks no member anything.
class SnapshotWorkspace final : public Workspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SnapshotWorkspace)

public:
    /// Both are borrowed and must outlive the workspace. `session` is that of a snapshot.
    SnapshotWorkspace(OpenTabs &openTabs, Session &session, SessionObservers &observers,
                      ActionRegistry &registry, QWidget *parent = nullptr);

    [[nodiscard]] QString title() const override { return tr("Cluster"); }
    void focusFirst() override;
    void showJob(const Job &job) override;
    /// The item "entry/17" is row 17 of a data directory's log.
    void showItem(const Destination &destination) override;
    [[nodiscard]] bool isInFront(const QWidget &part) const override;
    void bringToFront(const QWidget &part) override;

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void showPage(QWidget *page);
    void addMemberPages(Session &session, OutcomeMatching &matching, ActionRegistry &registry,
                        QWidget *overview);
    void showCommands();
    [[nodiscard]] QWidget *withHead(const QString &title, QWidget *body);
    [[nodiscard]] QWidget *buildOverview();
    [[nodiscard]] QWidget *buildLoss(QWidget *parent);
    [[nodiscard]] QWidget *buildFacts(QWidget *parent);
    [[nodiscard]] QString checksumText() const;
    [[nodiscard]] ListCell cell(const QByteArray &row, int column) const;

    OpenTabs &m_openTabs;
    Link &m_link;
    const std::shared_ptr<const MemberFiles> m_files; // null unless it is a data directory
    QAction *m_showUsage;
    QAction *m_saveReport;
    QAction *m_saveSnapshot;
    QAction *m_showCommands;
    QAction *m_back;
    PageStack *m_pages; // the others lead back to the first
    MemberFilesPage *m_memberPage = nullptr;
    RestoreCommandsView *m_commands = nullptr; // made when it is needed
    ObjectCheckTool *m_objectCheck = nullptr;
    NoteLine *m_learnerNote = nullptr;
    GroupedList *m_list = nullptr;
    std::vector<Member> m_members;
    Call<std::vector<Member>> m_listing;
};

} // namespace etcdscope
