// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStyledItemDelegate>

namespace etcdscope {

/// Paints the Change column of a HistoryModel. The notes at the end of a cell, such as "by you", are grey and
/// in the font of the window, so that they do not look like a part of the stored value.
class ChangeCellDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
};

} // namespace etcdscope
