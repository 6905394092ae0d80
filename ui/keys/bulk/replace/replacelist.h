// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/bulk/replace/replacemodel.h"

#include <QTableView>

namespace etcdscope {

/// Shows a ReplaceModel, which it owns, as a tree. Space toggles a checkbox; Left and Right fold a key.
class ReplaceList final : public QTableView
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ReplaceList)

public:
    ReplaceList(const QString &name, const QString &label, QWidget *parent);

    [[nodiscard]] ReplaceModel &replaceModel() const { return *m_model; }

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;

private:
    ReplaceModel *m_model;
};

} // namespace etcdscope
