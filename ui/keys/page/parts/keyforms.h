// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/bulk/bulkpreview.h"
#include "core/edit/writes/stage/stagedchange.h"
#include "core/keys/query/language/querytext.h"
#include "ui/keys/editor/newkeypage.h"
#include "ui/keys/tree/selectedkeys.h"

#include <QObject>
#include <QPointer>

#include <functional>
#include <optional>
#include <vector>

class QStackedWidget;

namespace etcdscope {

class ChangeSetSheet;
class DeleteSheet;
class KeySpace;
class MessageBar;
class OpenKey;
class OpenTabs;
class RenameSheet;
class Sheet;
class SheetLayer;
class WriteTarget;
struct RestoreRequest;

/// The New Key form, and the sheets that delete, rename, restore and set the TTL of keys. None of them is a
/// Location: each covers what the panel shows until the user confirms or leaves it. Each is made when it is
/// first needed, and at most one sheet is open. The panel owns this object.
class KeyForms final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyForms)

public:
    /// The sheets cover the page around `panel`, and the form is added to `pages`. All are borrowed.
    KeyForms(OpenTabs &openTabs, OpenKey &key, WriteTarget &target, QStackedWidget &pages, QWidget &panel);

    /// Offers to continue what the user has typed and left, and warns of keys that were not written. The
    /// panel places it.
    [[nodiscard]] MessageBar *note() const { return m_note; }
    /// The open sheet, or null.
    [[nodiscard]] Sheet *sheet() const;
    /// The New Key form if it is in front; otherwise null.
    [[nodiscard]] NewKeyPage *shownForm() const;
    /// The new name of the one row whose renaming or duplicating has just started. It is empty again as soon
    /// as the panel shows something other than that run.
    [[nodiscard]] const QByteArray &newNameOfShownRun() const { return m_newName; }
    /// The name that newNameOfShownRun() replaces; empty for a duplicate.
    [[nodiscard]] const QByteArray &oldNameOfShownRun() const { return m_oldName; }

    /// Opens the form, with `key` as the beginning of what is to be typed.
    void openNewKey(const QByteArray &key, NewKeyPage::Make make);
    /// Opens the form with the new key that the user has begun.
    void resumeNewKey();
    /// Makes note() offer that key, if there is one.
    void offerNewKey();
    /// Asks whether to delete this key.
    void openDeleteKey(const QByteArray &key);
    /// Previews the deletion of these rows. With a `query`, only the keys that match it are deleted.
    void openDelete(const SelectedKeys &selection, const QueryText &query = {});
    /// The same for renaming or duplicating them. For `pastedAs`, see RenameSheet::present().
    void openRename(const SelectedKeys &selection, BulkKind kind,
                    const std::optional<QByteArray> &pastedAs = {});
    /// Previews the last renaming again. Does nothing if there was none.
    void reopenRename();
    /// Asks for the TTL of several keys.
    void openTimeToLive(const std::vector<QByteArray> &keys);
    void openRestore(const RestoreRequest &request);

    /// Hides the open sheet and stops its preview. Call this whenever the panel turns to a page.
    void closeSheet();
    /// Returns the focus to where it was before the sheet opened. False if that widget is no longer visible.
    [[nodiscard]] bool restoreFocus();
    /// Hands the keystrokes that the form's editor holds back to the drafts.
    void flush();

signals:
    /// The panel must turn to `form`, which is one of its pages.
    void formRequested(QWidget *form);
    /// The user has left the form. The panel must turn to another page.
    void formLeft();
    void sheetOpened();
    /// The user has confirmed or left the sheet. It stays open until closeSheet().
    void sheetLeft();
    /// A sheet has started a bulk operation. It stays open until closeSheet().
    void runStarted();
    /// These two are the signals of NewKeyPage.
    void created(const QByteArray &key, etcdscope::Position position);
    void openRequested(const QByteArray &key);
    void statusMessageRequested(const QString &text);

private:
    [[nodiscard]] NewKeyPage &newKeyPage();
    [[nodiscard]] DeleteSheet &deleteSheet();
    [[nodiscard]] RenameSheet &renameSheet();
    void showForm();
    void showRenameSheet();
    void showWritingSheet(ChangeSetSheet *sheet);
    void showSheet(Sheet *sheet);
    void setSheet(Sheet *sheet);
    void offerToContinue(const QString &kept, const std::function<void()> &resume);
    void stage(const std::function<StagedChanges()> &changes);

    OpenTabs &m_openTabs;
    OpenKey &m_key;
    KeySpace &m_keys;
    WriteTarget &m_target;
    QStackedWidget &m_pages;
    QWidget &m_panel;
    SheetLayer *m_layer;
    MessageBar *m_note;
    NewKeyPage *m_newKey = nullptr;
    DeleteSheet *m_delete = nullptr;
    RenameSheet *m_rename = nullptr;
    QPointer<QWidget> m_focusBelowSheet;
    QString m_shortfall; // what the last sheet has not written; m_note also shows other warnings
    QByteArray m_newName;
    QByteArray m_oldName;
};

} // namespace etcdscope
