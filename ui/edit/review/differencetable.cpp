// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/differencetable.h"

#include "ui/edit/review/differencemodel.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatcells.h"
#include "ui/widgets/textdirection.h"

#include <QCheckBox>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QStyledItemDelegate>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr int checkBoxIndent = 9; // in pixels, added to the style's margin of 3

/// Indents the cell, because the style would put the check box at its very edge.
QStyleOptionViewItem withIndentedBox(QStyleOptionViewItem option)
{
    option.rect =
        QStyle::visualRect(option.direction, option.rect, option.rect.adjusted(checkBoxIndent, 0, 0, 0));
    return option;
}

/// The area of the "Edit for…" link at the end of a cell in the Change column. It takes at most half of the
/// cell, so that the reason why the key cannot be staged stays visible.
QRect editLinkRect(const QRect &cell, const QString &link, const QWidget &view)
{
    const int width =
        std::min(view.fontMetrics().horizontalAdvance(link) + 2 * flat::cellPadding, cell.width() / 2);
    return QStyle::alignedRect(view.layoutDirection(), Qt::AlignRight,
                               {link.isEmpty() ? 0 : width, cell.height()}, cell);
}

class DifferenceDelegate final : public QStyledItemDelegate
{
public:
    DifferenceDelegate(const DifferenceModel &model, QObject *parent)
        : QStyledItemDelegate(parent)
        , m_model(model)
    {
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
        if (index.column() == DifferenceModel::KeyColumn)
            return paintKey(*painter, withIndentedBox(option), index);
        if (index.column() == DifferenceModel::TimeColumn)
            return paintListCell(*painter, option, {.text = index.data().toString(), .tone = Tone::Muted});
        const QString link = m_model.linkOf(m_model.itemOfRow(index.row()));
        QStyleOptionViewItem part = option;
        part.rect = editLinkRect(option.rect, link, *option.widget);
        if (!link.isEmpty())
            paintListCell(*painter, part, {.text = link, .tone = Tone::Information});
        part.rect = QStyle::alignedRect(option.direction, Qt::AlignLeft,
                                        option.rect.size() - QSize(part.rect.width(), 0), option.rect);
        paintListCell(*painter, part, m_model.changeOf(m_model.itemOfRow(index.row())));
    }

protected:
    bool editorEvent(QEvent *event, QAbstractItemModel *model, const QStyleOptionViewItem &option,
                     const QModelIndex &index) override
    {
        return QStyledItemDelegate::editorEvent(event, model, withIndentedBox(option), index);
    }

private:
    /// Paints the key with its folder path in a muted color.
    void paintKey(QPainter &painter, QStyleOptionViewItem option, const QModelIndex &index) const
    {
        initStyleOption(&option, index);
        const QStyle &style = *option.widget->style();
        QStyleOptionViewItem box = option;
        box.rect = style.subElementRect(QStyle::SE_ItemViewItemCheckIndicator, &option, option.widget);
        box.state = option.checkState == Qt::Checked ? QStyle::State_On : QStyle::State_Off;
        if (index.flags().testFlag(Qt::ItemIsUserCheckable))
            box.state |= QStyle::State_Enabled;
        painter.save();
        style.drawPrimitive(QStyle::PE_IndicatorItemViewItemCheck, &box, &painter, option.widget);

        const QFontMetrics metrics(monospaceFont());
        QRect room =
            style.subElementRect(QStyle::SE_ItemViewItemText, &option, option.widget).adjusted(4, 0, -4, 0);
        const QString shown = fitName(option, option.text, metrics, room.width());
        const QString path = shown.first(shown.lastIndexOf(u'/') + 1);
        const auto behind =
            option.state.testFlag(QStyle::State_Selected) ? QPalette::Highlight : QPalette::Base;
        painter.setFont(monospaceFont());
        painter.setPen(toneText(option.palette, Tone::Muted, behind));
        drawInOwnDirection(painter, room, Qt::AlignLeft | Qt::AlignAbsolute | Qt::AlignVCenter, path);
        room.setLeft(room.left() + metrics.horizontalAdvance(path));
        painter.setPen(readable(option.palette.color(QPalette::Text), option.palette.color(behind)));
        drawInOwnDirection(painter, room, Qt::AlignLeft | Qt::AlignAbsolute | Qt::AlignVCenter,
                           shown.sliced(path.size()));
        painter.restore();
    }

    const DifferenceModel &m_model;
};

/// The "check all" box. Its state is computed from the rows, so a click does not toggle it directly.
class AllRowsBox final : public QCheckBox
{
public:
    using QCheckBox::QCheckBox;

protected:
    void nextCheckState() override {}
};

class CheckableHeader final : public QHeaderView
{
public:
    CheckableHeader()
        : QHeaderView(Qt::Horizontal)
        , box(new AllRowsBox(this))
    {
        setAccessibleRole(*this, QAccessible::Grouping); // Qt's own would not list the box
    }

    QCheckBox *const box;

protected:
    void resizeEvent(QResizeEvent *event) override
    {
        QHeaderView::resizeEvent(event);
        box->setGeometry(QStyle::alignedRect(layoutDirection(), Qt::AlignLeft | Qt::AlignVCenter,
                                             box->sizeHint(),
                                             rect().adjusted(checkBoxIndent + 3, 0, -checkBoxIndent - 3, 0)));
    }
    void paintSection(QPainter *painter, const QRect &area, int section) const override
    {
        if (section != 0)
            return QHeaderView::paintSection(painter, area, section);
        QStyleOptionHeaderV2 option;
        initStyleOption(&option);
        option.rect = area;
        initStyleOptionForIndex(&option, section);
        style()->drawControl(QStyle::CE_HeaderSection, &option, painter, this);
        option.rect = QStyle::visualRect(layoutDirection(), area,
                                         area.adjusted(box->width() + 2 * checkBoxIndent + 1, 0, 0, 0));
        style()->drawControl(QStyle::CE_HeaderLabel, &option, painter, this);
    }
};

} // namespace

DifferenceTable::DifferenceTable(const QString &name, DifferenceModel &model, QWidget *parent)
    : RowTable(model, QList<int>(model.columnCount()), parent, new CheckableHeader)
    , m_model(model)
{
    setObjectName(name + QLatin1String("Rows"));
    setAccessibleName(tr("Compared keys"));
    setItemDelegate(new DifferenceDelegate(model, this));
    setMouseTracking(true);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    ColumnPolicy &columns = *ColumnPolicy::of(*this);
    columns.setRule(DifferenceModel::KeyColumn, {.min = 20, .max = ColumnRule::unlimited});
    columns.setRule(DifferenceModel::ChangeColumn, {.min = 30, .max = ColumnRule::unlimited});
    if (model.columnCount() > DifferenceModel::TimeColumn) {
        columns.setRule(DifferenceModel::TimeColumn, {.min = 34, .priority = 0});
        addAction(columns.menu().menuAction());
    }
    addAction((new HeaderSort(*this, *horizontalHeader()))->menuAction());

    QCheckBox *const all = static_cast<CheckableHeader *>(horizontalHeader())->box;
    all->setObjectName(name + QLatin1String("All"));
    all->setAccessibleName(tr("Check all shown keys"));
    all->setToolTip(plainToolTip(all->accessibleName()));
    all->setFocusPolicy(Qt::TabFocus);
    connect(all, &QCheckBox::clicked, &model, &DifferenceModel::toggleAllChecks);
    const auto showChecks = [all, &model] {
        const DifferenceModel::Tally tally = model.checkCounts();
        all->setEnabled(tally.checkable > 0 && !model.isLocked());
        all->setCheckState(tally.checked == 0     ? Qt::Unchecked
                           : tally.unchecked == 0 ? Qt::Checked
                                                  : Qt::PartiallyChecked);
    };
    connect(&model, &DifferenceModel::checksChanged, this, showChecks);
    connect(&model, &DifferenceModel::modelReset, this, showChecks);
    connect(&model, &DifferenceModel::modelAboutToBeReset, this, [this] {
        m_generation = m_model.generation();
        m_currentItem.reset();
        if (currentIndex().isValid())
            m_currentItem = m_model.itemOfRow(currentIndex().row());
    });
    connect(&model, &DifferenceModel::modelReset, this, &DifferenceTable::restoreCurrentRow);
}

void DifferenceTable::restoreCurrentRow()
{
    const bool isKnown = m_currentItem && m_generation == m_model.generation();
    setCurrentIndex(m_model.index(isKnown ? std::max(m_model.rowOfItem(*m_currentItem), 0) : 0, 0));
}

void DifferenceTable::keyPressEvent(QKeyEvent *event)
{
    const bool isPlain =
        (event->modifiers() & ~Qt::KeypadModifier) == Qt::NoModifier && currentIndex().isValid();
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (isPlain && event->key() == Qt::Key_Space)
        m_model.toggleChecks(selectionModel()->hasSelection() ? selectedRowsOf(*this)
                                                              : std::vector{currentIndex().row()});
    else if (isPlain && isEnter && !m_model.linkOf(m_model.itemOfRow(currentIndex().row())).isEmpty())
        emit linkActivated(currentIndex().row());
    else
        RowTable::keyPressEvent(event);
}

bool DifferenceTable::hasLinkAt(const QPoint &position) const
{
    const QModelIndex cell = indexAt(position);
    if (cell.column() != DifferenceModel::ChangeColumn)
        return false;
    const QRect link = editLinkRect(visualRect(cell), m_model.linkOf(m_model.itemOfRow(cell.row())), *this);
    return !link.isEmpty() && link.contains(position);
}

void DifferenceTable::mouseMoveEvent(QMouseEvent *event)
{
    viewport()->setCursor(hasLinkAt(event->pos()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
    RowTable::mouseMoveEvent(event);
}

void DifferenceTable::mouseReleaseEvent(QMouseEvent *event)
{
    const bool isClick = event->button() == Qt::LeftButton && event->modifiers() == Qt::NoModifier &&
                         selectedRowsOf(*this).size() == 1;
    RowTable::mouseReleaseEvent(event);
    if (isClick && hasLinkAt(event->pos()))
        emit linkActivated(rowAt(event->pos().y()));
}

} // namespace etcdscope
