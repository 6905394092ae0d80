// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/bulk/bulktargets.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/stage/staging.h"
#include "ui/keys/tree/selectedkeys.h"
#include "ui/workspace/sheets/sheet.h"

#include <QTimer>

#include <memory>
#include <optional>

class QCheckBox;
class QLabel;
class QLineEdit;
class QProgressBar;

namespace etcdscope {

class ConfirmationField;
class MessageBar;
class RowTextView;
class UndoNote;

/// Renames or duplicates a key, a directory, or several rows into a directory: the new name is typed in
/// printable form, the first keys show what becomes of them, and names that exist are found before anything
/// is written.
class RenameSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RenameSheet)

public:
    /// Both are borrowed and outlive this.
    RenameSheet(KeySpace &keys, WriteTarget &target, QWidget *parent = nullptr);

    /// `kind` is Rename or Duplicate. Reads the preview; suggests a name. For a paste, `pastedAs` is that
    /// name, or the folder for several rows.
    void present(const SelectedKeys &selection, BulkKind kind,
                 const std::optional<QByteArray> &pastedAs = {});
    /// Goes on with the name that was typed before the user left the sheet. Reads the preview again.
    void resume();
    /// Reads a new preview of the operation that was started last, with the name that it had.
    void presentLastStarted();
    /// Drops what is being read.
    void abandon();
    void focusFirst();

signals:
    /// The person wants to stage this. `changes` makes them, and may be called on any thread.
    void staged(const std::function<etcdscope::StagedChanges()> &changes);
    /// The plan was handed to the runner. `renamed` is the new name of the one selected row; empty when
    /// several rows were selected.
    void started(const QByteArray &renamed);

protected:
    void confirm() override;
    void leave() override { abandon(); }
    [[nodiscard]] QString objection() const override;
    [[nodiscard]] bool isChecking() const override;
    [[nodiscard]] QString typed() const override;

private:
    struct Operation
    {
        SelectedKeys selection;
        BulkKind kind = BulkKind::Rename;
        std::optional<QByteArray> pastedAs;
        QString name;
    };

    void read();
    void previewEnded();
    void nameChanged();
    void forgetTargets();
    void lookUp();
    void lookedUp();
    void checkNewNames();
    void showSample();
    void showTitle();
    void showFacts();
    void choicesChanged();
    [[nodiscard]] QByteArray typedName(QString *problem) const;
    [[nodiscard]] bool isReady() const;
    [[nodiscard]] QString suggestion() const;
    [[nodiscard]] QString duplicatedValueText() const;
    [[nodiscard]] QString forOperation(const QString &rename, const QString &duplicate,
                                       const QString &move) const;

    KeySpace &m_keys;
    BulkRunner &m_runner;
    KeyStore &m_store;
    const char m_separator;
    SelectedKeys m_selection;
    BulkKind m_kind = BulkKind::Rename;
    std::optional<QByteArray> m_pastedAs;
    Operation m_lastStarted; // the sheet may show other keys before presentLastStarted()
    std::unique_ptr<BulkPreview> m_preview;
    std::unique_ptr<BulkTargets> m_targets;
    std::optional<BulkMapping> m_mapping; // of the name that is typed, when it is one
    bool m_lookedUp = false;
    QTimer m_rest; // typing comes to rest
    MessageBar *m_message;
    QLabel *m_nameLabel;
    QLineEdit *m_name;
    QLabel *m_problem;
    QProgressBar *m_progress;
    RowTextView *m_sample;
    QLabel *m_facts;
    UndoNote *m_undoNote;
    QCheckBox *m_skip;
    QCheckBox *m_consent;
    ConfirmationField *m_confirmation;
    QPushButton *m_stage;
    bool m_isSetAside = false; // left with Escape: the typed name is kept
};

} // namespace etcdscope
