// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/search/textfilter.h"

#include <QSortFilterProxyModel>

namespace etcdscope {

class OperationLogModel;

/// Filters a log, and adds words and colours for the view. Its default order is chronological.
class LogFilterModel final : public QSortFilterProxyModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogFilterModel)

public:
    explicit LogFilterModel(OperationLogModel &log, QObject *parent = nullptr);

    /// Whether to show requests that the program repeats by itself, see OperationLogModel::isBackground().
    /// Off by default.
    void setShowBackground(bool show);

    /// Shows only requests that may change the cluster.
    void setWritesOnly(bool only);
    /// Shows only rows whose call, key, endpoint, revision or result matches.
    void setFilter(const TextFilter &filter);
    void sort(int column, Qt::SortOrder order) override;

    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

protected:
    [[nodiscard]] bool filterAcceptsRow(int sourceRow, const QModelIndex &sourceParent) const override;
    [[nodiscard]] bool lessThan(const QModelIndex &left, const QModelIndex &right) const override;

private:
    void filterAgain();

    [[nodiscard]] QVariant display(const QModelIndex &index) const;
    [[nodiscard]] QVariant toolTip(const QModelIndex &index) const;

    OperationLogModel &m_log;
    TextFilter m_filter;
    bool m_writesOnly = false;
    bool m_showBackground = false;
};

} // namespace etcdscope
