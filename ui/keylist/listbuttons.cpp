// SPDX-License-Identifier: Apache-2.0
#include "ui/keylist/listbuttons.h"

#include "ui/widgets/glyphs.h"
#include "ui/widgets/layouts.h"
#include "ui/workspace/actionregistry.h"

#include <QAction>
#include <QMenu>
#include <QToolButton>

namespace etcdscope {

ListButtons::ListButtons(QAction &create, const QList<QAction *> &more, QWidget *parent)
    : QWidget(parent)
{
    QHBoxLayout *const row = newRow(this, 4);
    const auto add = [this, row](const char *name, Glyph glyph) {
        auto *const button = new QToolButton(this);
        button->setObjectName(QLatin1String(name));
        button->setIcon(glyphIcon(glyph));
        button->setAutoRaise(true);
        button->setFocusPolicy(Qt::TabFocus);
        row->addWidget(button);
        return button;
    };
    QToolButton *const newKey = add("browserNewKey", Glyph::Add);
    newKey->setAccessibleName(ActionRegistry::plainTextOf(&create));
    const auto follow = [newKey, action = &create] {
        newKey->setEnabled(action->isEnabled());
        newKey->setToolTip(action->toolTip());
    };
    connect(&create, &QAction::changed, newKey, follow);
    connect(newKey, &QToolButton::clicked, &create, &QAction::trigger);
    follow();
    QToolButton *const others = add("browserMore", Glyph::More);
    others->setToolTip(tr("List actions"));
    others->setAccessibleName(others->toolTip());
    connect(others, &QToolButton::clicked, this, [this, others, more] {
        auto *const menu = new QMenu(this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        menu->setToolTipsVisible(true); // why something is not available
        menu->addActions(more);
        menu->popup(others->mapToGlobal(QPoint(0, others->height())));
    });
}

} // namespace etcdscope
