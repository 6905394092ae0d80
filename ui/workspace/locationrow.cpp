// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/locationrow.h"

#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/commandplaces.h"
#include "ui/workspace/itempage.h"

#include <QAction>
#include <QCoreApplication>
#include <QHBoxLayout>
#include <QToolButton>

#include <utility>

namespace etcdscope {

FrameRow *newLocationRow(const CommandPlaces &actions, QWidget *parent)
{
    auto *const row = new FrameRow(FrameRow::Kind::Head, parent);
    row->parts().setContentsMargins(8, 0, 8, 1);
    row->setMinimumWidth(1); // the row of a hidden page must not widen the window
    auto *const arrows = new QWidget(row);
    QHBoxLayout *const buttons = newRow(arrows);
    // The accessible name is "Go Back", because the save confirmation below has a button named "Back".
    for (const auto &[place, name] :
         {std::pair(CommandPlace::Back, QCoreApplication::translate("LocationRow", "Go Back")),
          std::pair(CommandPlace::Forward, QCoreApplication::translate("LocationRow", "Go Forward"))}) {
        QToolButton *const button = newHeadButton(actions.actionAt(place), arrows);
        button->setAccessibleName(name);
        button->setToolButtonStyle(Qt::ToolButtonIconOnly);
        button->setFocusPolicy(Qt::TabFocus); // a click leaves the focus in the list or the value
        buttons->addWidget(button);
    }
    row->parts().addWidget(arrows);
    return row;
}

QToolButton *newPressedHistoryButton(const CommandPlaces &actions, QWidget *parent)
{
    const QAction *const history = actions.actionAt(CommandPlace::History);
    auto *const button = new QToolButton(parent);
    button->setObjectName(QStringLiteral("historyBack"));
    button->setText(history->iconText());
    button->setIcon(history->icon());
    button->setToolTip(plainToolTip(QCoreApplication::translate("LocationRow", "Close History")));
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setFocusPolicy(Qt::StrongFocus);
    button->setCheckable(true);
    button->setChecked(true);
    QObject::connect(button, &QToolButton::clicked, button, [button] { button->setChecked(true); });
    return button;
}

} // namespace etcdscope
