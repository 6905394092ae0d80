// SPDX-License-Identifier: Apache-2.0
#include "ui/keyeditor/locationrow.h"

#include "ui/keyeditor/commandplaces.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/layouts.h"
#include "ui/workspace/itempage.h"

#include <QCoreApplication>
#include <QHBoxLayout>
#include <QToolButton>

#include <utility>

namespace etcdscope {

FrameRow *newLocationRow(const CommandPlaces &actions, QWidget *parent)
{
    auto *const row = new FrameRow(FrameRow::Kind::Second, parent);
    row->parts().setContentsMargins(8, 0, 12, 1);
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
        button->setFixedSize(row->height() - 1, row->height() - 1);
        buttons->addWidget(button);
    }
    row->parts().addWidget(arrows);
    return row;
}

} // namespace etcdscope
