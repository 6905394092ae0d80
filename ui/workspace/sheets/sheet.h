// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/guard/consent.h"

#include <QString>
#include <QWidget>

#include <functional>
#include <memory>

class QAbstractButton;
class QHBoxLayout;
class QLabel;
class QPushButton;

namespace etcdscope {

class Card;
class ConfirmationField;
class FormLayout;
class KeySpace;
class ProblemList;
struct AppCheck;
class WriteTarget;

/// The Card for every question that comes before a change. From top to bottom: the environment of the
/// cluster, a title, the parts that the question adds, and two buttons. One of them cancels.
///
/// The keyboard works the same everywhere:
/// - Escape leaves the sheet. What was typed is kept: see setAside().
/// - Enter presses the button that has the focus. In a form, Enter confirms from every field, and so do
///   Ctrl+S and Ctrl+Enter.
/// - In a field where the user types a confirmation, Enter confirms once the text is right.
/// - An Enter that comes while the sheet is checking confirms when the check ends. It is dropped if the user
///   changes anything meanwhile, if the check refuses, or if the sheet then shows a question or a warning.
class Sheet : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Sheet)

public:
    enum class Kind {
        Question, ///< Enter confirms only from the button
        Form,     ///< Enter confirms from every field
    };

    /// The object names of its parts are `name` + "Title", "Cancel" and "Confirm". `target` is borrowed and
    /// must outlive the sheet.
    Sheet(WriteTarget &target, const QString &name, Kind kind, QWidget *parent = nullptr);

    /// Leaves the sheet as Escape does.
    void putAside();
    /// Says that confirming writes nothing. Then it works in a read-only session, and needs no typing.
    void setWritesNothing() { m_writes = false; }
    [[nodiscard]] bool writes() const { return m_writes; }
    /// What the user has seen here on confirming. Hand it to the write.
    [[nodiscard]] virtual Consent consent() const { return {m_report, true}; }

signals:
    /// The user cancelled, and nothing was changed.
    void cancelled();
    /// The user left the sheet with Escape after typing something. `kept` says what is still there, as a
    /// sentence. Show it with a button that shows the sheet again.
    void setAside(const QString &kept);

protected:
    /// A Form can become a Question for a while.
    void setKind(Kind kind) { m_kind = kind; }
    /// Adds a part below the earlier ones and above the buttons.
    void add(QWidget *part);
    /// See Card::addWide().
    void addWide(QWidget *part);
    void add(QLayout *part);
    /// For a sheet that fills its page: puts the title in a header, with Back in place of Cancel. Returns the
    /// row of that header.
    QHBoxLayout &addHeader();
    /// Adds a row to the form, which stands where its first row was added. See FormLayout::addRow().
    void addField(const QString &label, QWidget *field, QWidget *beside = nullptr);
    /// Adds the confirmation field.
    void add(ConfirmationField *confirmation);
    /// Adds a button at the other end of the row of buttons.
    QPushButton *addSideButton(const QString &text, const QString &name);

    /// Adds the button that stages the change instead of writing it. Its object name is `name` + "Stage".
    QPushButton *addStageButton(const QString &name);

    /// Adds the list for showProblems(). Its object names begin with `name`.
    ProblemList &addProblemList(const QString &name);
    /// While a problem interrupts, Enter and shortcuts do not confirm: that takes a click, or Space on the
    /// button. The subclass labels the button, as in "Save Anyway".
    void showProblems(const ProblemReport &report, bool namesKeys = true);
    [[nodiscard]] bool hasProblems() const;
    /// Lists what the change would do to apps, which may be nothing. The sheet cannot be confirmed until that
    /// is known. `relabel` is called whenever hasProblems() may have changed.
    void checkApps(KeySpace &keys, const AppCheck &change, const std::function<void()> &relabel);

    [[nodiscard]] WriteTarget &target() const { return m_target; }
    [[nodiscard]] QLabel &title() const { return *m_title; }
    [[nodiscard]] QAbstractButton &backButton() const { return *m_back; }
    [[nodiscard]] QPushButton &confirmButton() const { return *m_confirm; }
    /// See Card::buttons().
    [[nodiscard]] QHBoxLayout &buttonRow() const;

    /// Returns why the user cannot confirm now; empty when the user can. Need not check whether the session
    /// is read-only; the sheet does this first.
    [[nodiscard]] virtual QString objection() const { return {}; }
    /// Whether objection() only says that a check has not ended. Return false while a preview of a
    /// destructive change is read, because the user has to see that preview.
    [[nodiscard]] virtual bool isChecking() const { return false; }
    /// Forgets an Enter that waits for the check. Call this when it would confirm something else than it was
    /// meant for.
    void dropEarlyEnter() { m_earlyEnter.reset(); }
    /// Enables the button that confirms, or shows on it why not. Call this when objection() may have changed.
    void check();
    /// Carries out the change. Only called while confirming is possible.
    virtual void confirm() = 0;
    /// Says as a sentence what the user has typed and would lose by cancelling. Empty when nothing would be
    /// lost.
    [[nodiscard]] virtual QString typed() const { return {}; }
    /// Called when the user cancels or leaves. Stop reading data here.
    virtual void leave() {}

    bool eventFilter(QObject *watched, QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void tryToConfirm();
    void confirmByKey();
    [[nodiscard]] bool waitsOnlyForCheck() const;
    [[nodiscard]] bool showsWarning() const;
    void keepEarlyEnter();
    void finishEarlyEnter();
    void askToCancel();
    void cancel();

    WriteTarget &m_target;
    Kind m_kind;
    bool m_writes = true;
    Card *m_card;
    FormLayout *m_form = nullptr;
    QLabel *m_title;
    QAbstractButton *m_back;
    QPushButton *m_confirm;
    ConfirmationField *m_confirmation = nullptr;
    ProblemList *m_problems = nullptr;
    std::optional<ProblemReport> m_report; // in m_problems
    std::unique_ptr<QObject> m_appCheck;   // the context of the check that is under way
    std::unique_ptr<QObject> m_earlyEnter; // while an Enter waits: the context of the signals that drop it
};

} // namespace etcdscope
