// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/requesttable.h"

#include "ui/analysis/datadir/requestmodel.h"
#include "ui/widgets/lists/columnpolicy.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

class RequestDelegate final : public QStyledItemDelegate
{
public:
    RequestDelegate(const RequestModel &model, QObject *parent)
        : QStyledItemDelegate(parent)
        , m_model(model)
    {
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        ListCell cell = m_model.cell(index.row(), index.column());
        const QString note = std::exchange(cell.second, {});
        QStyleOptionViewItem look = option;
        look.index = cell.isFixed && note.isEmpty() ? index : QModelIndex();
        const RequestRows::Mark *const mark = m_model.rows().headingOrFaultAt(index.row());
        if (mark) {
            const QColor ground = mark->head
                                      ? option.palette.color(QPalette::Window)
                                      : toneBackground(option.palette, cell.tone.value_or(Tone::Error));
            look.palette.setColor(QPalette::Base, ground);
            painter->fillRect(option.rect, ground);
        } else {
            look.displayAlignment = Qt::Alignment(
                m_model.headerData(index.column(), Qt::Horizontal, Qt::TextAlignmentRole).toInt());
        }
        if (index.column() == RequestModel::Revision && m_model.linkedRevision(index.row()) > 0) {
            for (const QPalette::ColorRole role : {QPalette::Text, QPalette::HighlightedText})
                look.palette.setColor(role, option.palette.color(QPalette::Link));
        }
        option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
        if (note.isEmpty())
            return paintListCell(*painter, look, cell);

        QFont font = cell.isFixed ? monospaceFont() : option.font;
        font.setBold(cell.isBold);
        const int width = option.rect.width();
        const int wanted = QFontMetrics(font).horizontalAdvance(cell.text) + (cell.glyph ? 39 : 14);
        const int noteWidth = option.fontMetrics.horizontalAdvance(note) + 14;
        const int split = cell.text.isEmpty() ? 0 : std::min(wanted, std::max(width / 2, width - noteWidth));
        const auto part = [&option](int from, int to) {
            return QStyle::visualRect(
                option.direction, option.rect,
                {option.rect.left() + from, option.rect.top(), to - from, option.rect.height()});
        };
        look.rect = part(0, split);
        paintListCell(*painter, look, cell);
        look.rect = part(std::max(split - 6, 0), width);
        paintListCell(*painter, look, {.text = note, .tone = Tone::Muted});
    }

private:
    const RequestModel &m_model;
};

} // namespace

RequestTable::RequestTable(RequestModel &model, QWidget *parent)
    : RowTable(model, {}, parent)
    , m_model(model)
{
    setObjectName(QStringLiteral("requestTable"));
    setAccessibleName(tr("WAL requests"));
    setItemDelegate(new RequestDelegate(model, this));
    setContextMenuPolicy(Qt::ActionsContextMenu);
    ColumnPolicy::of(*this)->setRules({{.min = 8},
                                       {.min = 6, .priority = 0},
                                       {.min = 10},
                                       {.min = 21, .isWanted = false},
                                       {.min = 19},
                                       {.min = 24, .max = ColumnRule::unlimited},
                                       {.min = 7, .priority = 1}});

    QScrollBar *const bar = verticalScrollBar();
    connect(bar, &QScrollBar::valueChanged, this,
            [this, bar](int value) { m_isAtEnd = value == bar->maximum(); });
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar](int, int end) {
        if (m_isAtEnd)
            bar->setValue(end);
    });
    connect(&model, &QAbstractItemModel::modelReset, this, &RequestTable::spanHeadingAndFaultRows);
    connect(this, &QAbstractItemView::doubleClicked, this, &RequestTable::requestActivated);
}

void RequestTable::spanHeadingAndFaultRows()
{
    clearSpans();
    for (const RequestRows::Mark &mark : m_model.rows().headingsAndFaults())
        setSpan(mark.position, 0, 1, RequestModel::ColumnCount);
}

void RequestTable::setShowsUsers(bool showsUsers)
{
    ColumnPolicy::of(*this)->setWanted(RequestModel::User, showsUsers);
}

void RequestTable::showPosition(int position)
{
    const QModelIndex cell = m_model.index(position, 0);
    executeDelayedItemsLayout();
    selectionModel()->setCurrentIndex(cell, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    scrollTo(cell, PositionAtCenter);
    m_isAtEnd = position == m_model.rowCount() - 1;
    if (m_isAtEnd)
        scrollToBottom();
}

void RequestTable::mousePressEvent(QMouseEvent *event)
{
    const QModelIndex cell = indexAt(event->pos());
    const qint64 revision = cell.column() == RequestModel::Revision ? m_model.linkedRevision(cell.row()) : 0;
    RowTable::mousePressEvent(event);
    if (revision > 0 && event->button() == Qt::LeftButton && event->modifiers() == Qt::NoModifier)
        emit revisionRequested(revision);
}

void RequestTable::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        emit requestActivated();
    else
        RowTable::keyPressEvent(event);
}

} // namespace etcdscope
