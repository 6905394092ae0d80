// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/bulk/bulkpreview.h"
#include "core/edit/writes/stage/stagedchange.h"
#include "core/history/revisions/pastchange.h"
#include "core/keys/query/language/querytext.h"
#include "ui/edit/review/comparepage.h"
#include "ui/keys/editor/newkeypage.h"
#include "ui/keys/tree/keytarget.h"
#include "ui/keys/tree/selectedkeys.h"
#include "ui/text/destination.h"
#include "ui/workspace/location.h"
#include "ui/workspace/workspacespec.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <functional>
#include <vector>

class QAction;
class QStackedWidget;

namespace etcdscope {

class ActionRegistry;
class BulkRunView;
class CommandPlaces;
class ChangeSetSheet;
class DeleteSheet;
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
class RenameSheet;
class SheetLayer;
class SnapshotInfo;
class WriteTarget;
struct RestoreRequest;

/// The right side: the open key, the form for a new one, what is to be done to many, or why there is nothing
/// of it. While a bulk operation is not looked at, a notice says how far it is.
class KeyPanel final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyPanel)

public:
    /// All are borrowed and outlive this panel.
    KeyPanel(const TabContext &tab, Link &link, OpenKey &key, const CommandPlaces &actions,
             WriteTarget &target, QWidget *parent = nullptr);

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
    void clearTableSelection();
    void showDirectory(const KeyTarget &directory);
    /// Its count has changed; does nothing while something else is shown.
    void updateDirectory(const KeyTarget &directory);
    /// The typed table with this prefix.
    void showSlot(const QByteArray &slot);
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
    /// While the renaming or duplicating of one row is shown, its new name; otherwise empty.
    [[nodiscard]] const QByteArray &newNameOfShownRun() const { return m_newName; }
    /// The name that newNameOfShownRun() replaces; empty for a duplicate.
    [[nodiscard]] const QByteArray &oldNameOfShownRun() const { return m_oldName; }
    void showRun();
    /// Whether a bulk operation is shown.
    [[nodiscard]] bool showsRun() const;
    /// The form, with `key` as the beginning of what is to be typed.
    void showNewKey(const QByteArray &key, NewKeyPage::Make make = NewKeyPage::Make::Key);
    /// Asks whether to delete this key.
    void showDeleteKey(const QByteArray &key);
    /// What deleting these rows would do, to be confirmed. With a `query`, only the keys that match it.
    void showDelete(const SelectedKeys &selection, const QueryText &query = {});
    /// The same for renaming or duplicating them. For `pastedAs`, see RenameSheet::present().
    void showRename(const SelectedKeys &selection, BulkKind kind,
                    const std::optional<QByteArray> &pastedAs = {});
    /// Asks for the TTL of several keys.
    void showTimeToLive(const std::vector<QByteArray> &keys);
    /// The New Key form if it is in front; otherwise null.
    [[nodiscard]] NewKeyPage *shownForm() const { return front() == m_newKey ? m_newKey : nullptr; }
    /// The view that stands in place of the key or folder and is a place of its own, such as the history;
    /// otherwise null. showPage() shows it again.
    [[nodiscard]] QWidget *shownTool() const;
    /// Shows a page of another feature, and owns it from the first call on. leavePage() goes back.
    void showPage(QWidget *page);
    /// Shows a shownTool() again, for the key or folder of `location`.
    void showTool(const Location &location);
    void leavePage() { emit sheetLeft(); }
    void focusValue();
    [[nodiscard]] KeyPage &page() { return *m_page; }
    /// It is made when it is first needed.
    [[nodiscard]] FolderPage &folderPage();
    [[nodiscard]] bool hasFolderPage() const { return m_folder != nullptr; }
    [[nodiscard]] ActionRegistry &registry() const { return m_tab.actions; }
    [[nodiscard]] WriteTarget &writeTarget() const { return m_target; }
    [[nodiscard]] KeyTabBar &tabBar() const { return *m_tabBar; }
    /// Shows the form with the new key that the user has begun.
    void resumeNewKey();
    /// Hands all keystrokes that editors hold back to the drafts.
    void flush();

signals:
    /// For the status line.
    void noted(const QString &text);
    /// Escape: back to the list.
    void left();
    void newKeyRequested(const QByteArray &key);
    /// As the signals of NewKeyPage.
    void created(const QByteArray &key, etcdscope::Position position);
    void openRequested(const QByteArray &key);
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
    /// See FolderPage::selectionChanged().
    void tableSelectionChanged();
    /// The arguments are for ChangeMarks::setChanges().
    void marksRequested(const QList<etcdscope::PastChange> &changes, const QString &meaning);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void makeNewKeyPage();
    [[nodiscard]] HistoryPage &historyPage();
    void showRestore(const RestoreRequest &request);
    /// Shows a sheet that writes by itself, and destroys it when that is done.
    void showWritingSheet(ChangeSetSheet *sheet);
    [[nodiscard]] DeleteSheet &deleteSheet();
    void show(QWidget *page);
    /// Says what was typed into a form that the user has left. `resume` shows the form again.
    void showKept(const QString &kept, const std::function<void()> &resume);
    [[nodiscard]] QString writeOffer(const QString &button) const;
    void leaveNewKey();
    void offerNewKey();
    void updateTabBar();
    void leaveSheet();
    void stage(const std::function<StagedChanges()> &changes);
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
    QByteArray m_newName; // see newNameOfShownRun()
    QByteArray m_oldName;
    qint64 m_several = 0; // selected rows, while their number is shown
    FrameRow *m_header;   // the row of the tabs
    KeyTabBar *m_tabBar;
    QStackedWidget *m_stack;
    SheetLayer *m_layer;
    QPointer<QWidget> m_focusBelowSheet;
    QString m_shortfall; // what the last sheet has not written; m_kept also shows other warnings
    EmptyView *m_empty;
    KeyPage *m_page;
    NewKeyPage *m_newKey = nullptr; // made when it is needed
    MessageBar *m_kept;             // what was typed and left
    MessageBar *m_note;
    DeleteSheet *m_delete = nullptr; // these are made when they are needed
    RenameSheet *m_rename = nullptr;
    HistoryPage *m_history = nullptr;
    FolderPage *m_folder = nullptr;
    ComparePage *m_compare = nullptr;
    BulkRunView *m_run = nullptr;
    QTimer m_noteTime; // a bar that changes at every turn cannot be read
};

} // namespace etcdscope
