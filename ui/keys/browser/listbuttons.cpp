// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/browser/listbuttons.h"

#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"

#include <QAction>
#include <QHBoxLayout>
#include <QMenu>
#include <QToolButton>

namespace etcdscope {

QWidget *newListButtons(QAction &create, const QList<QAction *> &more, const QString &moreName,
                        QWidget *parent)
{
    auto *const buttons = new QWidget(parent);
    auto *const newKey = new QToolButton(buttons);
    newKey->setObjectName(QStringLiteral("browserNewKey"));
    newKey->setAccessibleName(ActionRegistry::plainTextOf(&create));
    newKey->setIcon(glyphIcon(Glyph::Add));
    newKey->setAutoRaise(true);
    newKey->setFocusPolicy(Qt::TabFocus);
    const auto follow = [newKey, action = &create] {
        newKey->setEnabled(action->isEnabled());
        newKey->setToolTip(action->toolTip());
    };
    QObject::connect(&create, &QAction::changed, newKey, follow);
    QObject::connect(newKey, &QToolButton::clicked, &create, &QAction::trigger);
    follow();

    const auto fill = [more](QMenu &menu) {
        menu.setToolTipsVisible(true); // why something is not available
        menu.addActions(more);
    };
    QHBoxLayout *const row = newRow(buttons, 4);
    row->addWidget(newKey);
    row->addWidget(newMoreMenuButton(QStringLiteral("browserMore"), moreName, fill, buttons));
    return buttons;
}

} // namespace etcdscope
