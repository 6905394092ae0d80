// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/backbutton.h"

#include "ui/widgets/plaintext.h"
#include "ui/workspace/actionregistry.h"

#include <QAction>
#include <QCoreApplication>
#include <QToolButton>

namespace etcdscope {

QToolButton *newBackButton(const char *name, const QString &where, QWidget *parent)
{
    auto *const button = new QToolButton(parent);
    button->setObjectName(QLatin1String(name));
    button->setText(QCoreApplication::translate("BackButton", "Back"));
    button->setToolTip(plainToolTip(where));
    button->setArrowType(parent->isRightToLeft() ? Qt::RightArrow : Qt::LeftArrow);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

QToolButton *newBackButton(QAction *action, QWidget *parent)
{
    QToolButton *const button = newBackButton("", ActionRegistry::plainTextOf(action), parent);
    button->setObjectName(action->objectName() + QLatin1String("Button"));
    QObject::connect(button, &QToolButton::clicked, action, &QAction::trigger);
    return button;
}

} // namespace etcdscope
