// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/sheets/sheet.h"

#include <QList>
#include <QStringList>
#include <QWidget>

#include <functional>
#include <optional>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;

namespace etcdscope {

class MessageBar;
class NoteLine;
class PrefixField;
class TimeToLiveField;

/// A sheet that says what a change will do, and follows the fields and the cluster while it is open. It can
/// stay open while the change is sent, so that nothing has to be typed again after a refusal.
class EffectSheet : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EffectSheet)

public:
    /// Plain text; each part may be empty.
    struct Effect
    {
        QString text = {};
        QString problem = {};    ///< why the change cannot be confirmed
        QString danger = {};     ///< the user has to type the cluster's name; in production always
        QString warning = {};    ///< stands out as a danger does, but needs no typing
        bool isChecking = false; ///< `problem` only says that a check has not ended, so an Enter waits for it
        bool isMinor = false;    ///< without a danger, it needs no typing even in production
    };

    /// Besides those of Sheet, the object names of its parts are `name` + "Effect", "Problem", "Danger" and
    /// "Typed".
    EffectSheet(WriteTarget &target, const QString &name, Kind kind);

    void setWords(const QString &question, const QString &button, bool destroys = false);
    /// Call this once, after all fields were added. `preview` takes the room that is left.
    void showEffect(std::function<Effect()> effect, QWidget *preview = nullptr);
    /// Adds a list, named `name` + "ValueProblems". The change cannot be confirmed before setProblems().
    ProblemList &expectProblems();
    /// `anyway` labels the button while a problem interrupts.
    void setProblems(const ProblemReport &report, const QString &anyway);
    /// Shows the effect anew.
    void follow();
    /// While the change is under way, it cannot be confirmed again.
    void setSending(bool isSending);

    // These add a field that the effect follows. The first one gets the focus. `label` has a mnemonic.
    QLineEdit *addLine(const QString &label, const char *name, const QString &text = {},
                       const QString &example = {});
    PrefixField *addPrefix(const QString &label, const char *name, KeySpace &keys, const QString &example);
    TimeToLiveField *addTimeToLive(const QString &label, const char *name, std::optional<qint64> seconds,
                                   bool mayBeEmpty);
    QComboBox *addChoice(const QString &label, const char *name, const QStringList &choices);
    QCheckBox *addSwitch(const QString &label, const char *name, bool isOn);
    /// Adds any other field. Call follow() when it changes.
    void addRow(const QString &label, const char *name, QWidget *field);
    /// Shows or hides a field with its label.
    void setShown(QWidget *field, bool isShown) { field->setVisible(isShown); }

signals:
    void confirmed();

protected:
    void confirm() override { emit confirmed(); }
    [[nodiscard]] QString objection() const override;
    [[nodiscard]] bool isChecking() const override { return m_isChecking; }
    [[nodiscard]] QString typed() const override;

private:
    const QString m_name;
    std::function<Effect()> m_effect;
    bool m_hasFields = false;
    QList<QLineEdit *> m_lines;
    QLabel *m_text = nullptr;
    NoteLine *m_problem = nullptr;
    MessageBar *m_danger = nullptr;
    ConfirmationField *m_typedName = nullptr;
    bool m_isSending = false;
    bool m_expectsProblems = false;
    bool m_isChecking = false;
    QString m_button;
};

} // namespace etcdscope
