// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/locks.h"
#include "ui/locks/locktext.h"
#include "ui/workspace/sheet.h"

class QLabel;

namespace etcdscope {

class ConfirmationField;

/// Asks the user whether to remove another client from a queue, and explains what that means. In production
/// the user must type the cluster's name.
class BreakSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(BreakSheet)

public:
    /// The target is borrowed and must outlive the sheet.
    BreakSheet(LockKind kind, WriteTarget &target, QWidget *parent = nullptr);

    /// Shows the question about `contender`, which must be in `queue`.
    void present(const LockQueue &queue, const Contender &contender);

signals:
    /// `contender` is the one given to present().
    void confirmed(const etcdscope::Contender &contender);

protected:
    void confirm() override;

private:
    [[nodiscard]] QString titleText() const;
    [[nodiscard]] QString factsText(const LockQueue &queue) const;

    const LockKind m_kind;
    LockQueue m_queue; // as given to present()
    Contender m_contender;
    QLabel *m_facts;
    ConfirmationField *m_confirmation;
};

} // namespace etcdscope
