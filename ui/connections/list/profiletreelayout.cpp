// SPDX-License-Identifier: Apache-2.0
//
// The widths of a ProfileTree's columns, the background of its rows, and the place of its buttons.
#include "ui/connections/list/profiledelegate.h"
#include "ui/connections/list/profiletree.h"
#include "ui/connections/list/profiletreemodel.h"
#include "ui/connections/list/rowstatus.h"
#include "ui/widgets/lists/headersort.h"

#include <QFontMetrics>
#include <QHeaderView>
#include <QLayout>
#include <QPainter>
#include <QStyle>
#include <QStyleOptionHeader>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int narrowList = 960; // pixels; a narrower list hides the Seen column and the Open button
constexpr int buttonMargin = 8;

/// Indents each column title to line up with the text in its cells, and not with their status icons.
class IndentedHeader final : public QHeaderView
{
public:
    explicit IndentedHeader(QWidget *parent)
        : QHeaderView(Qt::Horizontal, parent)
    {
    }

protected:
    void paintSection(QPainter *painter, const QRect &rect, int section) const override
    {
        QStyleOptionHeader option;
        initStyleOption(&option);
        option.rect = rect;
        option.text = model()->headerData(section, Qt::Horizontal).toString();
        option.textAlignment = Qt::AlignLeading | Qt::AlignVCenter;
        style()->drawControl(QStyle::CE_HeaderSection, &option, painter, this);
        const int indent = section == ProfileTreeModel::NameColumn     ? ProfileDelegate::padding
                           : section == ProfileTreeModel::HealthColumn ? ProfileDelegate::markWidth + 4
                                                                       : 4;
        option.rect = QStyle::visualRect(layoutDirection(), rect, rect.adjusted(indent, 0, 0, 0));
        style()->drawControl(QStyle::CE_HeaderLabel, &option, painter, this);
    }
};

struct TextWidths
{
    int seen = 0;
    int work = 0;
};

void measureRows(const ProfileTreeModel &model, const QModelIndex &parent, const QFontMetrics &metrics,
                 TextWidths &widths)
{
    for (int row = 0; row < model.rowCount(parent); ++row) {
        const QModelIndex index = model.index(row, 0, parent);
        const RowStatus status = model.statusAt(index);
        widths.seen = std::max(widths.seen, metrics.horizontalAdvance(status.seen));
        for (const QString &line : status.work)
            widths.work = std::max(widths.work, metrics.horizontalAdvance(line));
        measureRows(model, index, metrics, widths);
    }
}

} // namespace

void ProfileTree::buildHeader()
{
    setHeader(new IndentedHeader(this));
    header()->setSectionResizeMode(QHeaderView::Fixed);
    explainFixedOrder(*header(), tr("Connections stay in your own order. Drag one to move it."));
}

void ProfileTree::setRowButtons(QWidget *buttons)
{
    m_buttons = buttons;
    buttons->setParent(viewport());
    buttons->setCursor(Qt::ArrowCursor);
    placeButtons();
}

void ProfileTree::updateGeometries()
{
    QTreeView::updateGeometries();
    fitColumns();
    placeButtons();
}

void ProfileTree::scrollContentsBy(int dx, int dy)
{
    QTreeView::scrollContentsBy(dx, dy);
    placeButtons();
}

/// The last-seen and unsaved-work columns get the width that they need. Name and Health share the rest.
void ProfileTree::fitColumns()
{
    if (header()->count() != ProfileTreeModel::ColumnCount)
        return;
    const bool isNarrow = width() < narrowList;
    m_delegate->setSeenInHealth(isNarrow);
    setColumnHidden(ProfileTreeModel::SeenColumn, isNarrow);
    if (m_buttons)
        m_buttons->layout()->itemAt(0)->widget()->setVisible(!isNarrow);
    TextWidths widths;
    measureRows(m_tree, {}, fontMetrics(), widths);
    const int seen = isNarrow ? 0
                              : std::max(widths.seen + 2 * ProfileDelegate::padding,
                                         header()->sectionSizeHint(ProfileTreeModel::SeenColumn));
    const int buttons = m_buttons ? m_buttons->sizeHint().width() + buttonMargin : 0;
    const int work = std::max(widths.work + ProfileDelegate::markWidth + buttonMargin + buttons,
                              header()->sectionSizeHint(ProfileTreeModel::WorkColumn));
    const int rest = std::max(viewport()->width() - seen - work, 0);
    const int name = isNarrow ? rest / 2 : rest * 2 / 5;
    setColumnWidth(ProfileTreeModel::NameColumn, name);
    setColumnWidth(ProfileTreeModel::HealthColumn, rest - name);
    if (!isNarrow)
        setColumnWidth(ProfileTreeModel::SeenColumn, seen);
    setColumnWidth(ProfileTreeModel::WorkColumn, work);
}

void ProfileTree::placeButtons()
{
    if (!m_buttons)
        return;
    const QModelIndexList rows = m_restoring ? QModelIndexList() : selectionModel()->selectedRows();
    const QRect row =
        rows.size() == 1 && !m_tree.isHeading(rows.first()) ? visualRect(rows.first()) : QRect();
    m_buttons->setVisible(row.isValid());
    const QRect line(0, row.top(), viewport()->width(), row.height());
    m_buttons->setGeometry(QStyle::alignedRect(layoutDirection(), Qt::AlignRight | Qt::AlignVCenter,
                                               m_buttons->sizeHint(),
                                               line.adjusted(buttonMargin, 0, -buttonMargin, 0)));
}

bool ProfileTree::isOnWork(const QPoint &place) const
{
    const QModelIndex index = indexAt(place);
    return index.column() == ProfileTreeModel::WorkColumn && !m_tree.statusAt(index).work.isEmpty();
}

void ProfileTree::drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const
{
    const QRect row(0, option.rect.top(), viewport()->width(), option.rect.height());
    const bool isSelected = selectionModel()->isSelected(index);
    if (isSelected || m_tree.isHeading(index))
        painter->fillRect(row, palette().color(isSelected ? QPalette::Highlight : QPalette::AlternateBase));
    QTreeView::drawRow(painter, option, index);
    painter->fillRect(row.adjusted(0, row.height() - 1, 0, 0), palette().color(QPalette::Midlight));
}

} // namespace etcdscope
