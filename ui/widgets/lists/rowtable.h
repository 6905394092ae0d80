// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAbstractItemModel>
#include <QList>
#include <QModelIndex>
#include <QTableView>
#include <QWidget>

class QKeyEvent;

namespace etcdscope {

/// A table whose rows are selected as a whole and are all one line high. It stays fast with a million rows.
/// A column whose head has `numberAlignment` is widened rather than cut.
class RowTable : public QTableView
{
    Q_DISABLE_COPY_MOVE(RowTable)

public:
    /// `digits` are the widths of the columns; 0 = it shares the room that is left. `model` is borrowed. The
    /// table takes `head`; null = the usual one.
    RowTable(QAbstractItemModel &model, const QList<int> &digits, QWidget *parent,
             QHeaderView *head = nullptr);

protected:
    void dataChanged(const QModelIndex &first, const QModelIndex &last, const QList<int> &roles) override;
    void keyPressEvent(QKeyEvent *event) override;
};

} // namespace etcdscope
