// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/namespace/planview.h"

#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/listcell.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/style/palette.h"
#include "ui/widgets/textdirection.h"

#include <QApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>

namespace etcdscope {

namespace {

class PlanDelegate final : public NameDelegate
{
public:
    PlanDelegate(const PlanModel &model, QObject *parent)
        : NameDelegate(PlanModel::NameColumn, parent)
        , m_model(model)
    {
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        constexpr int padding = 16; // pixels that paintListCell() puts around the text
        return {QStyledItemDelegate::sizeHint(option, index).width() + padding,
                listRowHeight(option.fontMetrics)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        QStyleOptionViewItem look = option;
        if (index.column() == PlanModel::NameColumn) {
            look.state.setFlag(QStyle::State_Enabled, index.flags().testFlag(Qt::ItemIsUserCheckable));
            for (const auto role : {QPalette::Text, QPalette::HighlightedText}) // the name stays readable
                look.palette.setColor(QPalette::Disabled, role, toneText(option.palette, Tone::Muted));
            return NameDelegate::paint(painter, look, index);
        }
        option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
        look.displayAlignment = index.column() == PlanModel::CountColumn ? Qt::AlignRight : Qt::AlignLeft;
        paintListCell(*painter, look, m_model.cell(index));
    }

private:
    const PlanModel &m_model;
};

} // namespace

PlanView::PlanView(PlanModel &model, QWidget *parent)
    : QTreeView(parent)
    , m_model(model)
{
    setObjectName(QStringLiteral("namespaceObjects"));
    setAccessibleName(tr("Namespace objects"));
    setModel(&model);
    setItemDelegate(new PlanDelegate(model, this));
    setFrameShape(QFrame::NoFrame);
    setUniformRowHeights(true);
    setAllColumnsShowFocus(true);
    header()->setSectionsMovable(false);
    explainFixedOrder(*header(), tr("The objects are always grouped as the plan has them."));
    new ColumnPolicy(*this, *header(),
                     {{.min = 24, .max = 50}, {.min = 14}, {.min = 34, .max = ColumnRule::unlimited}});
    connect(&model, &QAbstractItemModel::modelReset, this, &PlanView::restoreSelection);
}

void PlanView::restoreSelection()
{
    const QModelIndex former = m_model.indexOf(m_selectedKey);
    QModelIndex ticked = m_model.index(1, PlanModel::NameColumn);
    const QModelIndex first = ticked;
    while (ticked.isValid() && ticked.data(Qt::CheckStateRole).toInt() == Qt::Unchecked)
        ticked = ticked.siblingAtRow(ticked.row() + 1);
    setCurrentIndex(former.isValid() ? former : ticked.isValid() ? ticked : first);
    if (former.isValid())
        scrollTo(former);
}

void PlanView::drawRow(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    if (!m_model.isHeading(index))
        return QTreeView::drawRow(painter, option, index);
    const QRect row(0, option.rect.top(), viewport()->width(), option.rect.height());
    painter->save();
    painter->fillRect(row, palette().alternateBase());
    painter->fillRect(0, row.bottom(), row.width(), 1, palette().midlight());
    if (index.row() > 0)
        painter->fillRect(0, row.top(), row.width(), 1, palette().midlight());
    QRect rest = row.adjusted(16, 0, 0, 0);
    for (const int column : {PlanModel::NameColumn, PlanModel::RemarkColumn}) {
        const bool isTitle = column == PlanModel::NameColumn;
        const QString text = m_model.cell(index.siblingAtColumn(column)).text;
        QFont look = font();
        look.setBold(isTitle);
        painter->setFont(look);
        painter->setPen(isTitle ? palette().color(QPalette::Text)
                                : toneText(palette(), Tone::Muted, QPalette::AlternateBase));
        drawInOwnDirection(*painter, QStyle::visualRect(layoutDirection(), row, rest),
                           int(Qt::AlignLeft | Qt::AlignVCenter), text);
        rest.setLeft(rest.left() + QFontMetrics(look).horizontalAdvance(text) + 8);
    }
    painter->restore();
}

void PlanView::currentChanged(const QModelIndex &current, const QModelIndex &previous)
{
    QTreeView::currentChanged(current, previous);
    const PlanRange objects = m_model.objectsAt(current);
    if (objects.count == 0)
        return;
    m_selectedKey =
        current.parent().isValid() ? m_model.plan()->objects[size_t(objects.first)].key : QByteArray();
    emit objectsSelected(objects);
}

/// Repaints the viewport if several rows change. QTreeView would look up each row, slow for thousands.
void PlanView::dataChanged(const QModelIndex &first, const QModelIndex &last, const QList<int> &roles)
{
    if (first == last)
        QTreeView::dataChanged(first, last, roles);
    else
        viewport()->update();
}

/// Space toggles the row in any column. Qt does that only if the current cell is the one with the check box.
void PlanView::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Space)
        return QTreeView::keyPressEvent(event);
    const QModelIndex row = currentIndex().siblingAtColumn(PlanModel::NameColumn);
    const bool isTicked = row.data(Qt::CheckStateRole).toInt() == Qt::Checked;
    m_model.setData(row, int(isTicked ? Qt::Unchecked : Qt::Checked), Qt::CheckStateRole);
}

} // namespace etcdscope
