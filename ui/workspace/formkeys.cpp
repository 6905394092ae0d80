// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/formkeys.h"

#include "ui/widgets/messagebar.h"

#include <QKeyEvent>
#include <QPushButton>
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

void askToDiscard(MessageBar &bar, const std::function<void()> &discard)
{
    bar.showMessage(Severity::Warning, FormKeys::tr("Discard what you typed?"));
    bar.markAsQuestion();
    QPushButton *const keep = bar.addButton(FormKeys::tr("Keep Editing"), QStringLiteral("keepEditing"));
    QPushButton *const lose = bar.addButton(FormKeys::tr("Discard"), QStringLiteral("discardTyped"));
    QObject::connect(keep, &QPushButton::clicked, &bar, &MessageBar::dismiss);
    QObject::connect(lose, &QPushButton::clicked, &bar, [&bar, discard] {
        bar.dismiss();
        discard();
    });
    keep->setFocus(Qt::OtherFocusReason);
}

} // namespace etcdscope
