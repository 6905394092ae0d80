// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/locks.h"
#include "ui/locks/locktext.h"
#include "ui/workspace/sheet.h"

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
    /// Everything is borrowed and must outlive the sheet.
    AcquireSheet(const Locks &locks, LockKind kind, WriteTarget &target, QWidget *parent = nullptr);

    /// Shows the sheet with this name. The other fields keep their values.
    void present(const QByteArray &name);
    void focusFirst();

signals:
    /// In an election, LockOptions::token is the candidate's name.
    void accepted(const QByteArray &name, const etcdscope::LockOptions &options);

protected:
    void confirm() override;
    [[nodiscard]] QString objection() const override;
    [[nodiscard]] QString typed() const override;

private:
    void buildFields();
    void buildLayout();
    void fieldsChanged();
    [[nodiscard]] QString problem() const;

    enum Patience { AsLongAsItTakes, GiveUpAfter, DoNotWait };

    const Locks &m_locks;
    const LockKind m_kind;
    QString m_presented; // the name that the sheet was shown with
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
