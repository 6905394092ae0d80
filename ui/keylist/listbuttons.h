// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

namespace etcdscope {

/// The two buttons beside the search field: one makes a new key, the other opens a menu.
class ListButtons final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ListButtons)

public:
    /// `more` fills the menu. All actions are borrowed.
    ListButtons(QAction &create, const QList<QAction *> &more, QWidget *parent);
};

} // namespace etcdscope
