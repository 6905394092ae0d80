// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDialog>

namespace etcdscope {

/// Shows the program's name and version, and the system that it runs on. Deletes itself.
class AboutDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AboutDialog)

public:
    explicit AboutDialog(QWidget *parent);
};

} // namespace etcdscope
