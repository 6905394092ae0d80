// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/commands/shellcommand.h"
#include "core/store/keystore.h"
#include "core/values/validation/problem.h"

#include <QWidget>

#include <functional>

class QCheckBox;
class QKeyEvent;
class QLabel;
class QMenu;
class QPlainTextEdit;
class QPushButton;

namespace etcdscope {

class FrameRow;
class KeySpace;
class MessageBar;
class RowTextView;
class SheetStack;
class TxnEditor;
class UndoNote;
class WriteTarget;

/// A transaction that the person puts together by hand: the editor, the same in words, and the responses. For
/// a store without transactions it is a compare-and-swap or a compare-and-delete.
class TransactionPage final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TransactionPage)

public:
    /// `keys` and `target` are borrowed. `access` is called when the person copies a command.
    TransactionPage(KeySpace &keys, WriteTarget &target, std::function<EtcdctlAccess()> access,
                    QWidget *parent);

    /// Whether the person has typed something that was neither run nor kept.
    [[nodiscard]] bool hasUnsaved() const;

signals:
    void left();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    [[nodiscard]] FrameRow *newHead();
    [[nodiscard]] QWidget *newAnswerPage();
    [[nodiscard]] QMenu *newCopyMenu();
    void replaceText(const QString &text);
    void follow();
    void askToRun();
    void ask(const Transaction &transaction, const QString &text, const std::optional<ProblemReport> &report);
    void clearAnswer();
    void run(Transaction transaction, const QString &text, bool keepsFormer);
    void showAnswer(const Transaction &transaction, const Result<TransactionResult> &result);

    KeySpace &m_keys;
    WriteTarget &m_target;
    const std::function<EtcdctlAccess()> m_access;
    TxnEditor *m_editor;
    SheetStack *m_sheets;
    QPlainTextEdit *m_words;
    MessageBar *m_outcome;
    RowTextView *m_responses;
    QLabel *m_state;
    QCheckBox *m_keepFormer;
    UndoNote *m_undoNote;
    QPushButton *m_run;
    QString m_settled; // the text that was last run or chosen
    Call<ProblemReport> m_validating;
    Call<TransactionResult> m_running;
};

} // namespace etcdscope
