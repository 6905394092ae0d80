// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/sheets/formkeys.h"

#include "ui/workspace/sheets/question.h"

#include <QAbstractButton>
#include <QKeyEvent>
#include <QWidget>

#include <utility>

namespace etcdscope {

FormKeys::FormKeys(QWidget &form, std::function<void()> submit, const QList<QKeyCombination> &keys)
    : QObject(&form)
    , m_submit(std::move(submit))
    , m_keys(keys)
{
    form.installEventFilter(this);
}

/// Keys that a field does not use come to the form, which is around it.
bool FormKeys::eventFilter(QObject *, QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return false;
    const auto &key = static_cast<const QKeyEvent &>(*event);
    if (!m_keys.contains(QKeyCombination(key.modifiers() & ~Qt::KeypadModifier, Qt::Key(key.key()))))
        return false;
    event->accept(); // the window may have a shortcut with this key
    if (event->type() == QEvent::KeyPress)
        m_submit();
    return true;
}

void addStageKey(QWidget &form, QAbstractButton &button)
{
    const auto stage = [&button] {
        if (button.isVisible())
            button.click();
    };
    new FormKeys(form, stage, {Qt::CTRL | Qt::SHIFT | Qt::Key_S});
}

void askToDiscard(QWidget &form, const std::function<void()> &discard)
{
    ask(form, {.name = "discardQuestion",
               .title = FormKeys::tr("Discard what you typed?"),
               .answers = {{FormKeys::tr("Discard"), "discardTyped", discard}},
               .cancel = {FormKeys::tr("Keep Editing"), "keepEditing"}});
}

} // namespace etcdscope
