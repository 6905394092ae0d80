// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/locks.h"
#include "ui/coordination/locks/locktext.h"
#include "ui/workspace/sheets/sheet.h"

#include <QPointer>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QSpinBox;

namespace etcdscope {

/// Asks the user which lock to acquire and how, or in which election to stand and under which name.
class AcquireSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AcquireSheet)

public:
    /// The user chooses the recipe among `boards`, which is not empty. `board` is chosen at first; null = the
    /// first one.
    AcquireSheet(WriteTarget &target, bool isElection, const std::vector<LockBoard *> &boards,
                 const LockBoard *board, const QByteArray &name);

signals:
    /// In an election, LockOptions::token is the candidate's name.
    void accepted(etcdscope::LockBoard &board, const QByteArray &name, const etcdscope::LockOptions &options);

protected:
    void confirm() override;
    [[nodiscard]] QString objection() const override;
    [[nodiscard]] QString typed() const override;

private:
    [[nodiscard]] LockBoard *board() const;
    void buildFields();
    void buildLayout();
    void fieldsChanged();
    [[nodiscard]] QString problem() const;

    enum Patience { AsLongAsItTakes, GiveUpAfter, DoNotWait };

    const bool m_isElection;
    QList<QPointer<LockBoard>> m_boards; // as in m_recipe
    QString m_presented;                 // the name that the sheet was shown with
    QComboBox *m_recipe;
    QLineEdit *m_name;
    QLineEdit *m_candidate;
    QComboBox *m_ends;
    QSpinBox *m_seconds;
    QCheckBox *m_renewing;
    QLabel *m_forever;
    QComboBox *m_patience;
    QSpinBox *m_patienceSeconds;
    QLabel *m_problem;
};

} // namespace etcdscope
