// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/formkeys.h"

#include "ui/workspace/question.h"

#include <QKeyEvent>
#include <QWidget>

#include <utility>

namespace etcdscope {

namespace {

bool isSubmit(const QKeyEvent &event)
{
    const int key = event.key();
    const auto modifiers = event.modifiers() & ~Qt::KeypadModifier;
    return modifiers == Qt::ControlModifier &&
           (key == Qt::Key_S || key == Qt::Key_Return || key == Qt::Key_Enter);
}

} // namespace

FormKeys::FormKeys(QWidget &form, std::function<void()> submit)
    : QObject(&form)
    , m_submit(std::move(submit))
{
    form.installEventFilter(this);
}

/// Keys that a field does not use come to the form, which is around it.
bool FormKeys::eventFilter(QObject *, QEvent *event)
{
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (!isKey || !isSubmit(static_cast<const QKeyEvent &>(*event)))
        return false;
    event->accept(); // the window may have a shortcut with this key
    if (event->type() == QEvent::KeyPress)
        m_submit();
    return true;
}

void askToDiscard(QWidget &form, const std::function<void()> &discard)
{
    ask(form, {.name = "discardQuestion",
               .title = FormKeys::tr("Discard what you typed?"),
               .answers = {{FormKeys::tr("Discard"), "discardTyped", discard}},
               .cancel = {FormKeys::tr("Keep Editing"), "keepEditing"}});
}

} // namespace etcdscope
