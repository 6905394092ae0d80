// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/stage/staging.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querytally.h"
#include "ui/keys/tree/selectedkeys.h"
#include "ui/workspace/sheets/sheet.h"

#include <memory>
#include <optional>

class QCheckBox;
class QLabel;
class QProgressBar;

namespace etcdscope {

class ConfirmationField;
class MessageBar;
class RowTextView;
class UndoNote;
struct TextRow;

/// Asks whether to delete keys. present() previews a bulk operation: how many keys, the first of them, what
/// is not touched, and whether it can be undone. Above a hundred keys and on production, the user must type a
/// confirmation. presentKey() asks about one key, without a preview or typing.
class DeleteSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DeleteSheet)

public:
    /// Both are borrowed and outlive this.
    DeleteSheet(KeySpace &keys, WriteTarget &target, QWidget *parent = nullptr);

    /// Reads the preview. With a `query`, only those keys of the selection are deleted that match it then.
    void present(const SelectedKeys &selection, const QueryText &query = {});
    /// `seen` is the key as the user sees it. Without `seen`, the sheet reads the key first.
    void presentKey(const QByteArray &key, const std::optional<Entry> &seen);
    /// Drops the preview that is being read.
    void abandon();
    void focusFirst();

signals:
    /// The person wants to stage this. `changes` makes them, and may be called on any thread.
    void staged(const std::function<etcdscope::StagedChanges()> &changes);
    /// The plan was handed to the runner.
    void started();
    /// The receiver is to delete this key. `entry` is the state that the sheet showed, and is empty if the
    /// user may not read the key.
    void keyConfirmed(const QByteArray &key, const std::optional<etcdscope::Entry> &entry);

protected:
    void confirm() override;
    void leave() override { abandon(); }
    [[nodiscard]] QString objection() const override;

private:
    struct SingleKey
    {
        QByteArray key;
        std::optional<Entry> entry = {};
        QString objection = {};
    };

    void reset(const std::optional<SingleKey> &single);
    void showKeyFacts(const std::optional<Entry> &entry);
    void refuseIfWaiting(const Entry &entry);
    void refuseKey(const QString &reason);
    void stage();
    void read();
    void filterByQuery();
    [[nodiscard]] QString subject() const;
    void showTitle();
    void showProgress();
    void showPlan();
    void checkRemoval();
    void nameButton();
    [[nodiscard]] QList<TextRow> findForbiddenKeys();
    [[nodiscard]] QString factsText() const;
    [[nodiscard]] bool isUnread() const;

    KeySpace &m_keys;
    BulkRunner &m_runner;
    SelectedKeys m_selection;
    Query m_query;
    QueryTally m_tally; // of m_preview
    std::unique_ptr<BulkPreview> m_preview;
    DeleteTerms m_terms;               // of m_preview, once it is ready
    qint64 m_forbidden = 0;            // keys of the plan that the user may not write
    std::optional<SingleKey> m_single; // after presentKey(); there is no preview then
    Call<ReadResult> m_readingKey;
    Call<QByteArray> m_findingWaiter;
    MessageBar *m_message;
    QLabel *m_boundary;
    QProgressBar *m_progress;
    RowTextView *m_sample;
    QWidget *m_sampleFrame = nullptr;
    QLabel *m_facts;
    UndoNote *m_undoNote;
    QCheckBox *m_whole; // where a directory can go in one step
    ConfirmationField *m_confirmation;
    QPushButton *m_stage;
};

} // namespace etcdscope
