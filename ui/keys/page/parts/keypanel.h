// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/pastchange.h"
#include "ui/edit/review/comparepage.h"
#include "ui/keys/page/parts/keyforms.h"
#include "ui/keys/tree/keytarget.h"
#include "ui/text/destination.h"
#include "ui/workspace/location.h"
#include "ui/workspace/workspacespec.h"

#include <QHash>
#include <QTimer>
#include <QWidget>

class QAction;
class QStackedWidget;

namespace etcdscope {

class ActionRegistry;
class BulkRunView;
class CommandPlaces;
class EmptyView;
class FolderPage;
class FrameRow;
class HistoryPage;
class KeyPage;
class KeySpace;
class KeyTabBar;
class Link;
class MessageBar;
class OpenKey;
class SnapshotInfo;
class WriteTarget;

/// The right side of the Keys page. It shows one page: the open key, a folder, a Location::Tool, a bulk
/// operation, or why there is nothing. Its forms() cover that page. While a bulk operation is not shown, a
/// notice says how far it is.
class KeyPanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyPanel)

public:
    /// All are borrowed and outlive this panel.
    KeyPanel(const TabContext &tab, Link &link, OpenKey &key, const CommandPlaces &actions,
             WriteTarget &target, QWidget *parent = nullptr);

    /// Shows the item of `location`, or its tool. A key must be open already. `folder` is the row of a
    /// folder.
    void showLocation(const Location &location, const KeyTarget &folder);
    void showKey();
    /// The versions of the open key.
    void showHistory();
    void showFolderHistory(const ToFolderHistory &destination);
    [[nodiscard]] bool showsHistory() const; ///< of a key or a folder
    /// The History, if it is on the screen and has a selected version; otherwise null.
    [[nodiscard]] const HistoryPage *historyWithVersion() const;
    /// The selected rows of a folder's table or History, if one of these is the page; no more than `limit`.
    [[nodiscard]] QList<KeyTarget> selectedTableRows(qsizetype limit) const;
    [[nodiscard]] qint64 selectedTableRowCount() const;
    /// Returns whether rows were selected. Emits no tableSelectionChanged().
    bool clearTableSelection();
    /// Its count has changed; does nothing while something else is shown.
    void updateDirectory(const KeyTarget &directory);
    /// See ComparePage::present().
    void showComparison(const QList<ComparePage::Source> &sources, const QByteArray &left,
                        const QByteArray &right, qint64 leftRevision);
    /// Gives the focus to the search field of the table, if the focus is on that page.
    [[nodiscard]] bool focusTableFilter();
    /// Exports what the filter of the table matches, if a filtered table is shown.
    [[nodiscard]] bool exportTableMatches();
    void showNothing();
    /// Says how many rows are selected, when there is more than one. Forms and sheets stay.
    void showSeveral(qint64 rows);
    [[nodiscard]] bool showsSeveral() const;
    void showRun();
    /// Whether a bulk operation is shown.
    [[nodiscard]] bool showsRun() const;
    /// The tool that stands in place of the key or folder, also below a sheet.
    [[nodiscard]] Location::Tool shownTool() const;
    /// Shows a page of another feature, and owns it from the first call on. leavePage() goes back. If the
    /// page is a `tool`, showLocation() can show it again.
    void showPage(QWidget *page, Location::Tool tool = Location::Tool::None);
    void leavePage() { emit sheetLeft(); }
    void focusValue();
    [[nodiscard]] KeyPage &page() { return *m_page; }
    [[nodiscard]] KeyForms &forms() const { return *m_forms; }
    /// It is made when it is first needed.
    [[nodiscard]] FolderPage &folderPage();
    [[nodiscard]] bool hasFolderPage() const { return m_folder != nullptr; }
    [[nodiscard]] ActionRegistry &registry() const { return m_tab.actions; }
    [[nodiscard]] WriteTarget &writeTarget() const { return m_target; }
    [[nodiscard]] KeyTabBar &tabBar() const { return *m_tabBar; }
    /// Hands all keystrokes that editors hold back to the drafts.
    void flush();

signals:
    /// For the status line.
    void noted(const QString &text);
    /// Escape: back to the list.
    void left();
    void newKeyRequested(const QByteArray &key);
    /// The user has opened a key or a subfolder in the table.
    void tableRowOpened(const etcdscope::KeyTarget &row);
    /// See FolderPage::slotChosen().
    void slotChosen(const QByteArray &slot);
    /// The user has clicked a folder in the path above a value or a table.
    void folderRequested(const QByteArray &prefix);
    /// A sheet was left: the location is to be shown again.
    void sheetLeft();
    /// Another page or sheet may be in front.
    void frontChanged();
    /// Follows frontChanged() if the user has turned to that page or sheet, and not showLocation().
    void turned();
    /// See FolderPage::selectionChanged().
    void tableSelectionChanged();
    /// The arguments are for ChangeMarks::setChanges().
    void marksRequested(const QList<etcdscope::PastChange> &changes, const QString &meaning);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void connectForms();
    [[nodiscard]] HistoryPage &historyPage();
    void describeNothing();
    /// Like setPage(), for a move of the user.
    void turnTo(QWidget *page);
    void setPage(QWidget *page);
    void updateFront();
    void updateTabBar();
    void leaveForm();
    void leaveSheet();
    /// The sheet, or else the page.
    [[nodiscard]] QWidget *front() const;
    void watchRun();
    void updateNote();

    Link &m_link;
    KeySpace &m_keys;
    const SnapshotInfo *const m_snapshot; // null for a cluster
    OpenKey &m_key;
    WriteTarget &m_target;
    const CommandPlaces &m_actions;
    const TabContext m_tab;
    QAction *m_recognizeApps;
    qint64 m_several = 0; // selected rows, while their number is shown
    FrameRow *m_header;   // the row of the tabs
    KeyTabBar *m_tabBar;
    QStackedWidget *m_stack;
    EmptyView *m_empty;
    KeyPage *m_page;
    KeyForms *m_forms;
    MessageBar *m_note;               // about the bulk operation
    HistoryPage *m_history = nullptr; // these are made when they are needed
    FolderPage *m_folder = nullptr;
    ComparePage *m_compare = nullptr;
    BulkRunView *m_run = nullptr;
    QHash<Location::Tool, QWidget *> m_tools; // those that were made
    QTimer m_noteTime;                        // a bar that changes at every turn cannot be read
};

} // namespace etcdscope
