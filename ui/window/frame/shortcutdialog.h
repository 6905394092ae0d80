// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDialog>

class QAction;

namespace etcdscope {

/// Lists all shortcuts, grouped like their actions. Made anew each time it is shown; deletes itself.
class ShortcutDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ShortcutDialog)

public:
    ShortcutDialog(const QList<QAction *> &actions, QWidget *parent);
};

} // namespace etcdscope
