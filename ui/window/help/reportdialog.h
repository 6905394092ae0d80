// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDialog>

namespace etcdscope {

/// Shows a problemReport() and copies it on request. Deletes itself when it is closed.
class ReportDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReportDialog)

public:
    ReportDialog(const QString &report, QWidget *parent);
};

} // namespace etcdscope
