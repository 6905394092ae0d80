// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QModelIndex>

class QPainter;
class QStyleOptionViewItem;

namespace etcdscope {

class KeyRowsView;

/// One line of a KeyRowsView, as it is to be painted.
struct PaintedKeyRow
{
    QModelIndex index;
    int level = 0; ///< KeyRowsView::levelOf()
    int top = 0;   ///< in pixels of the viewport
    bool isSelected = false;
    bool isHovered = false;
    bool isSignHovered = false; ///< the pointer is on the sign that opens and closes the directory
};

/// Paints the branches and the cells of a row. Everything is left to the style and the delegate, which are
/// told what QTreeView tells them. `viewOption` is the result of the view's initViewItemOption().
void paintKeyRow(QPainter &painter, const KeyRowsView &view, const QStyleOptionViewItem &viewOption,
                 const PaintedKeyRow &row);

} // namespace etcdscope
