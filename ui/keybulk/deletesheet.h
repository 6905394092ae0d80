// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/keyspace.h"
#include "core/edit/stage/staging.h"
#include "core/query/query.h"
#include "core/query/querytally.h"
#include "ui/keytree/selectedkeys.h"
#include "ui/workspace/sheet.h"

#include <memory>

class QCheckBox;
class QLabel;
class QProgressBar;

namespace etcdscope {

class ConfirmationField;
class MessageBar;
class RowTextView;
class UndoNote;

/// What deleting a directory or several rows would do: how many keys, the first of them, what is not touched,
/// and whether it can be taken back. Above a hundred keys and on production something has to be typed.
class DeleteSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DeleteSheet)

public:
    /// Both are borrowed and outlive this.
    DeleteSheet(KeySpace &keys, WriteTarget &target, QWidget *parent = nullptr);

    /// Reads the preview. With a `query`, only those keys of the selection are deleted that match it then.
    void present(const SelectedKeys &selection, const QueryText &query = {});
    /// Drops what is being read.
    void abandon();
    void focusFirst();

signals:
    /// The person wants to stage this. `changes` makes them, and may be called on any thread.
    void staged(const std::function<etcdscope::StagedChanges()> &changes);
    /// The plan was handed to the runner.
    void started();
    /// The one key that was chosen may not be read by this user, and is to be deleted all the same.
    void unreadChosen(const QByteArray &key);

protected:
    void confirm() override;
    void leave() override { abandon(); }
    [[nodiscard]] QString objection() const override;

private:
    void read();
    void filterByQuery();
    [[nodiscard]] QString subject() const;
    void showTitle();
    void showProgress();
    void showPlan();
    void checkRemoval();
    void nameButton();
    [[nodiscard]] QString factsText() const;
    [[nodiscard]] bool isUnread() const;

    KeySpace &m_keys;
    BulkRunner &m_runner;
    SelectedKeys m_selection;
    Query m_query;
    QueryTally m_tally; // of m_preview
    std::unique_ptr<BulkPreview> m_preview;
    MessageBar *m_message;
    QLabel *m_boundary;
    QProgressBar *m_progress;
    RowTextView *m_sample;
    QLabel *m_facts;
    UndoNote *m_undoNote;
    QCheckBox *m_whole; // where a directory can go in one step
    ConfirmationField *m_confirmation;
    QPushButton *m_stage;
};

} // namespace etcdscope
