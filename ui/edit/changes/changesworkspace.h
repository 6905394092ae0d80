// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/workspace.h"
#include "ui/workspace/workspacespec.h"

#include <QIcon>
#include <QList>
#include <QTimer>
#include <QWidget>

class QAction;
class QStackedWidget;

namespace etcdscope {

class ApiSwitch;
class ChangesView;
class JournalRun;
class UndoBarrier;
struct UndoStep;

/// What this program has written or is going to write, with one ChangesView for each API. It also offers Undo
/// to the whole session: in the status line after each write, and as Ctrl+Z, which only stages. Ctrl+Z does
/// not go back past a change that cannot be undone.
class ChangesWorkspace final : public Workspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangesWorkspace)

public:
    /// `session` and `registry` are borrowed and outlive the workspace. Ctrl+Z works in all of `parent`.
    ChangesWorkspace(Session &session, ActionRegistry &registry, QWidget *parent = nullptr);

    [[nodiscard]] QString title() const override { return tr("Changes"); }
    void focusFirst() override;
    [[nodiscard]] bool isInFront(const QWidget &part) const override;
    void bringToFront(const QWidget &part) override;
    void showItem(const Destination &destination) override;
    void fillLocation(Location &location) const override;
    void uncover() override;
    [[nodiscard]] PageSelection selectedKeys() const override;
    void showJob(const Job &job) override;
    bool actUnseen(const Destination &destination) override;
    [[nodiscard]] qint64 badge() const override;
    [[nodiscard]] int unsavedCount() const override;

private:
    void addViews();
    void followKeys(ChangesView &view);
    void turnTo(ChangesView &view);
    void offerUndo();
    void updateUndoAction();
    /// Empty unless the last thing that the user did cannot be undone.
    [[nodiscard]] QString irreversibleReason() const;
    void undoLast();
    void redoLast();
    [[nodiscard]] UndoStep nextUndo() const;
    [[nodiscard]] UndoStep nextRedo() const;
    [[nodiscard]] const ChangesView &lastWrittenView() const;
    /// The undo that Redo takes back; null if there is none.
    [[nodiscard]] const JournalRun *runToRedo() const;
    [[nodiscard]] ChangesView &viewOf(Api api) const;
    [[nodiscard]] ChangesView &openView() const;

    Session &m_session;
    ActionRegistry &m_registry;
    ApiSwitch *m_spaces;
    QStackedWidget *m_stack;
    QList<ChangesView *> m_views;
    ChangesView *m_lastStaged = nullptr; // null if something was written since
    QAction *m_offer;
    ToUndo m_offered;
    ToUndo m_written;
    QTimer m_quiet;        // until a run has ended
    int m_ticksOnPage = 0; // of m_quiet, during which a page has shown its own report of m_written
    UndoBarrier *m_barrier;
    QAction *m_undo = nullptr;
};

[[nodiscard]] WorkspaceSpec changesWorkspace();

} // namespace etcdscope
