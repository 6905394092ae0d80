// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QString>

class QAction;
class QWidget;

namespace etcdscope {

/// Makes the buttons beside the search field: one for `create`, and one for a menu with the other actions.
/// The actions are borrowed. `moreName` is the accessible name of the menu's button.
[[nodiscard]] QWidget *newListButtons(QAction &create, const QList<QAction *> &more, const QString &moreName,
                                      QWidget *parent);

} // namespace etcdscope
