// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/transfer/namespace/planmodel.h"

#include <QByteArray>
#include <QTreeView>

namespace etcdscope {

/// The list of a PlanModel. Space ticks the current row. When the model gets a new plan, the selected object
/// stays selected if that plan has it too.
class PlanView final : public QTreeView
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PlanView)

public:
    PlanView(PlanModel &model, QWidget *parent);

signals:
    void objectsSelected(etcdscope::PlanRange objects);

protected:
    void drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                 const QModelIndex &index) const override;
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void dataChanged(const QModelIndex &first, const QModelIndex &last, const QList<int> &roles) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void restoreSelection();

    PlanModel &m_model;
    QByteArray m_selectedKey;
};

} // namespace etcdscope
