// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QObject>

class QTableView;

namespace etcdscope {

class ConditionSearch;
class ResultModel;

/// Gives the columns of the results the widths of their cells on screen, until the user drags one. Where
/// there is no room for all, they leave from the right, unless the user has chosen them. The table owns it.
class ColumnFitter final : public QObject
{
    Q_DISABLE_COPY_MOVE(ColumnFitter)

public:
    /// All are borrowed.
    ColumnFitter(QTableView &table, const ResultModel &model, const ConditionSearch &search);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void measure();
    void fit();

    QTableView &m_table;
    const ResultModel &m_model;
    const ConditionSearch &m_search;
    QList<int> m_wanted; // only grow, so that the columns stand still
    bool m_isDragged = false;
};

} // namespace etcdscope
