// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QObject>

#include <functional>

class QAbstractButton;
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
    FormKeys(QWidget &form, std::function<void()> submit,
             const QList<QKeyCombination> &keys = {Qt::CTRL | Qt::Key_S, Qt::CTRL | Qt::Key_Return,
                                                   Qt::CTRL | Qt::Key_Enter});

protected:
    bool eventFilter(QObject *form, QEvent *event) override;

private:
    const std::function<void()> m_submit;
    const QList<QKeyCombination> m_keys;
};

/// Makes Ctrl+Shift+S press `button`, a part of `form`, whatever it is the shortcut of elsewhere.
void addStageKey(QWidget &form, QAbstractButton &button);

/// Asks whether what was typed may be lost. Calls `discard` if the user agrees.
void askToDiscard(QWidget &form, const std::function<void()> &discard);

} // namespace etcdscope
