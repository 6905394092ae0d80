// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

#include <functional>

class QWidget;

namespace etcdscope {

/// Every form and sheet has the same keys:
/// - Ctrl+S and Ctrl+Enter do what the main button does, from every field. This class adds them.
/// - Escape leaves the form and keeps what was typed. Its owner shows that it is still there.
///
/// The Cancel button asks first if something would be lost, see askToDiscard().
class FormKeys final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FormKeys)

public:
    /// `form` becomes the parent. `submit` must check itself whether it is possible.
    FormKeys(QWidget &form, std::function<void()> submit);

protected:
    bool eventFilter(QObject *form, QEvent *event) override;

private:
    const std::function<void()> m_submit;
};

/// Asks whether what was typed may be lost. Calls `discard` if the user agrees.
void askToDiscard(QWidget &form, const std::function<void()> &discard);

} // namespace etcdscope
