// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tree/keyrowpainting.h"

#include "core/models/keytreemodel.h"
#include "ui/keys/tree/keyrowsview.h"
#include "ui/keys/tree/keytreedelegate.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyle>
#include <QStyleOptionViewItem>

namespace etcdscope {

namespace {

/// From the row's own sign outwards, as far as there is room.
void paintKeyBranches(QPainter &painter, const KeyRowsView &view, const QStyleOptionViewItem &viewOption,
                      const PaintedKeyRow &row, const QRect &area)
{
    constexpr int indentation = KeyRowsView::indentation;
    QStyleOptionViewItem option = viewOption;
    QStyle::State state = view.isEnabled() ? QStyle::State_Enabled : QStyle::State_None;
    state.setFlag(QStyle::State_Active, view.hasFocus());
    state.setFlag(QStyle::State_Selected, row.isSelected);
    state.setFlag(QStyle::State_MouseOver,
                  row.isSignHovered || (row.isHovered && option.showDecorationSelected));

    int x = view.isRightToLeft() ? area.left() : area.right() + 1 - indentation;
    QModelIndex index = view.outermostOnLine(row.index);
    for (int level = row.level; level >= 0; --level) {
        option.rect = QRect(x, area.top(), indentation, area.height());
        option.state = state;
        option.state.setFlag(QStyle::State_Sibling, index.row() + 1 < view.keys().rowCount(index.parent()));
        if (level == row.level) {
            option.state |= QStyle::State_Item;
            option.state.setFlag(QStyle::State_Children, view.keys().hasChildren(row.index));
            option.state.setFlag(QStyle::State_Open, view.isExpanded(row.index));
        }
        view.style()->drawPrimitive(QStyle::PE_IndicatorBranch, &option, &painter, &view);
        x += view.isRightToLeft() ? indentation : -indentation;
        index = view.outermostOnLine(index.parent());
    }
}

} // namespace

void paintKeyRow(QPainter &painter, const KeyRowsView &view, const QStyleOptionViewItem &viewOption,
                 const PaintedKeyRow &row)
{
    const QHeaderView &header = *view.header();
    QStyleOptionViewItem option = viewOption;
    const bool showsWholeRow = option.showDecorationSelected;
    option.showDecorationSelected = true;
    option.state.setFlag(QStyle::State_MouseOver, row.isHovered);
    option.state.setFlag(QStyle::State_HasFocus, false);
    option.palette.setCurrentColorGroup(!view.isEnabled()                     ? QPalette::Disabled
                                        : option.state & QStyle::State_Active ? QPalette::Active
                                                                              : QPalette::Inactive);
    const QStyle::State plain = option.state;

    const int sections = view.isCompact() ? 1 : header.count();
    int shownSections = 0;
    for (int column = 0; column < sections; ++column)
        shownSections += !header.isSectionHidden(column);
    // A folder has no value, so its name and its marks may run on into the empty cells beside them.
    int spanned = 0;
    int spannedWidth = 0;
    for (int place = 1; place < sections && row.index.data(KeyTreeModel::IsDirectoryRole).toBool(); ++place) {
        const int column = header.logicalIndex(place);
        if (!header.isSectionHidden(column) &&
            !KeyTreeDelegate::cellText(row.index.siblingAtColumn(column)).isEmpty())
            break;
        spanned = place;
        spannedWidth += header.sectionSize(column);
        shownSections -= !header.isSectionHidden(column);
    }
    for (int place = 0, painted = 0; place < sections; ++place) {
        const int column = header.logicalIndex(place);
        if (header.isSectionHidden(column) || (place > 0 && place <= spanned))
            continue;
        ++painted;
        option.viewItemPosition = shownSections == 1         ? QStyleOptionViewItem::OnlyOne
                                  : painted == 1             ? QStyleOptionViewItem::Beginning
                                  : painted == shownSections ? QStyleOptionViewItem::End
                                                             : QStyleOptionViewItem::Middle;
        const QModelIndex cell = row.index.siblingAtColumn(column);
        const QRect whole = view.sectionRect(column, row.top);
        const QRect area = view.visualRect(cell);
        if (column == KeyTreeModel::NameColumn) {
            const QRect branches = view.isRightToLeft()
                                       ? whole.adjusted(area.right() + 1 - whole.left(), 0, 0, 0)
                                       : whole.adjusted(0, 0, area.left() - whole.right() - 1, 0);
            painter.save();
            painter.setClipRect(whole, Qt::IntersectClip);
            option.rect = branches;
            option.showDecorationSelected = showsWholeRow;
            option.state = plain;
            option.state.setFlag(QStyle::State_Selected, row.isSelected);
            view.style()->drawPrimitive(QStyle::PE_PanelItemViewRow, &option, &painter, &view);
            option.showDecorationSelected = true;
            paintKeyBranches(painter, view, viewOption, row, branches);
            painter.restore();
        }
        option.state = plain;
        option.state.setFlag(QStyle::State_Open, view.isExpanded(row.index));
        const int more = place == 0 ? spannedWidth : 0;
        option.rect = view.isRightToLeft() ? area.adjusted(-more, 0, 0, 0) : area.adjusted(0, 0, more, 0);
        view.style()->drawPrimitive(QStyle::PE_PanelItemViewRow, &option, &painter, &view);
        option.state.setFlag(QStyle::State_Selected, row.isSelected);
        if (area.width() > 0)
            view.itemDelegate()->paint(&painter, option, cell);
    }
}

} // namespace etcdscope
