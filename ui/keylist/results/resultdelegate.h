// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStyledItemDelegate>

namespace etcdscope {

/// Paints the rows of a ResultModel: cells with their marks, and the head of a group across all columns.
class ResultDelegate final : public QStyledItemDelegate
{
    Q_DISABLE_COPY_MOVE(ResultDelegate)

public:
    /// The room before a key, for the arrow of a head.
    static constexpr int indent = 22;

    explicit ResultDelegate(QObject *parent);

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
};

} // namespace etcdscope
