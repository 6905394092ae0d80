// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QSortFilterProxyModel>

namespace etcdscope {

class OperationLogModel;

/// Filters a log, and adds words and colours for the view. The order stays chronological.
class LogFilterModel final : public QSortFilterProxyModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogFilterModel)

public:
    explicit LogFilterModel(OperationLogModel &log, QObject *parent = nullptr);

    /// Whether to show requests that the program repeats by itself, see OperationLogModel::BackgroundRole.
    /// Off by default.
    void setShowBackground(bool show);

    /// Shows only requests that may change the cluster.
    void setWritesOnly(bool only);
    /// Shows only rows with this text in call, key, endpoint or result. Ignores case. An empty text shows all
    /// rows.
    void setText(const QString &text);

    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

protected:
    [[nodiscard]] bool filterAcceptsRow(int sourceRow, const QModelIndex &sourceParent) const override;

private:
    [[nodiscard]] QVariant display(const QModelIndex &index) const;
    [[nodiscard]] QVariant toolTip(const QModelIndex &index) const;

    OperationLogModel &m_log;
    QString m_text;
    bool m_writesOnly = false;
    bool m_showBackground = false;
};

} // namespace etcdscope
