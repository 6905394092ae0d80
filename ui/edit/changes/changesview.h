// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/actionregistry.h"

#include <QTimer>
#include <QWidget>

class QAction;
class QResizeEvent;
class QShowEvent;
class QLabel;
class QSplitter;
class QToolButton;
class QStackedWidget;

namespace etcdscope {

class ApplyBar;
class StagedProblems;
class FrameRow;
class JournalPanel;
class KeySpace;
class Link;
class ReviewPage;
class Session;
class SheetStack;
class StagePanel;
class TransactionPage;
class UndoNote;
class Undoer;
class WriteTarget;

/// The changes of one key space: the stage and the journal on the left, and the differences of one of them on
/// the right. A TransactionPage can take the place of all that.
class ChangesView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangesView)

public:
    /// All are borrowed and outlive the view.
    ChangesView(Session &session, Link &link, ActionRegistry &registry, QWidget *parent);

    [[nodiscard]] KeySpace &keys() const { return m_keys; }
    [[nodiscard]] Undoer &undoer() const { return *m_undoer; }
    [[nodiscard]] int unsavedCount() const;
    [[nodiscard]] bool showsTransaction() const;
    void focusFirst();
    /// Takes the switch that the views of both APIs share into the header.
    void showApiSwitch(QWidget &choice);
    /// Shows the stage, with the change of this key if there is one.
    void showStage(const QByteArray &key = {});
    void showTransaction();
    /// The key of the selected staged change; empty if there is none.
    [[nodiscard]] QByteArrayList selectedKeys() const;

signals:
    void selectionChanged();

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void addActions(ActionRegistry &registry);
    void buildLayout();
    void connectParts();
    void refresh();
    void fillReview();
    void updateActions();
    void discardAll();
    void askToForget();

    Session &m_session;
    KeySpace &m_keys;
    WriteTarget *m_target;
    Undoer *m_undoer;
    QStackedWidget *m_stack;
    QSplitter *m_sides;
    SheetStack *m_sheets;
    ReviewPage *m_review;
    StagePanel *m_stage;
    JournalPanel *m_journal;
    UndoNote *m_undoNote;
    FrameRow *m_undoBar;
    QLabel *m_undoText;
    QList<QToolButton *> m_headButtons;
    StagedProblems *m_problems = nullptr;
    ApplyBar *m_applyBar = nullptr;
    TransactionPage *m_transaction = nullptr; // made when it is needed
    struct
    {
        QAction *apply, *drop, *open, *undoLast, *discard, *undo, *forget, *transaction;
    } m_actions = {};
    QTimer m_stageChanged;
    QTimer m_journalChanged;
    QString m_undoMessage; // says that an undo is staged, so it ends when the stage is empty
    bool m_wasBlocked = false;
};

} // namespace etcdscope
