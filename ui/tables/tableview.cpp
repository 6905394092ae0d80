// SPDX-License-Identifier: Apache-2.0
#include "ui/tables/tableview.h"

#include "ui/tables/tablemodel.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/textdirection.h"

#include <QAbstractItemModel>
#include <QAction>
#include <QColor>
#include <QEvent>
#include <QFocusEvent>
#include <QFontMetrics>
#include <QHeaderView>
#include <QItemSelectionRange>
#include <QKeyCombination>
#include <QKeyEvent>
#include <QLineEdit>
#include <QModelIndex>
#include <QPainter>
#include <QPalette>
#include <QRect>
#include <QResizeEvent>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QSize>
#include <QStyle>
#include <QStyleOptionViewItem>
#include <QStyledItemDelegate>
#include <QTimer>

#include <algorithm>

#include <numeric>

namespace etcdscope {

namespace {

constexpr int cellPadding = 8;

class TwoLineHead final : public QHeaderView
{
public:
    explicit TwoLineHead(const TableModel &model)
        : QHeaderView(Qt::Horizontal)
        , m_model(model)
    {
    }

    [[nodiscard]] QSize sizeHint() const override { return {0, 2 * fontMetrics().height() + 7}; }

protected:
    void paintSection(QPainter *painter, const QRect &area, int section) const override
    {
        const auto data = [&](int role) { return m_model.headerData(section, Qt::Horizontal, role); };
        painter->fillRect(area, palette().window());
        painter->fillRect(area.adjusted(0, area.height() - 1, 0, 0), palette().mid());
        const TableQuery &query = m_model.contents()->query;
        const QString arrow = query.sorted != m_model.columns().value(section) ? QString()
                              : query.isDescending                             ? QStringLiteral(" ↓")
                                                                               : QStringLiteral(" ↑");
        const QRect line(area.left() + cellPadding, area.top() + 3, area.width() - 2 * cellPadding,
                         fontMetrics().height());
        const int alignment = data(Qt::TextAlignmentRole).toInt();
        painter->setPen(palette().color(QPalette::WindowText));
        drawInOwnDirection(
            *painter, line, alignment,
            fontMetrics().elidedText(data(Qt::DisplayRole).toString() + arrow, Qt::ElideLeft, line.width()));
        painter->setPen(toneText(palette(), Tone::Muted, QPalette::Window));
        drawInOwnDirection(*painter, line.translated(0, line.height()), alignment,
                           data(TableModel::typeRole).toString());
    }

private:
    const TableModel &m_model;
};

class CellDelegate final : public QStyledItemDelegate
{
public:
    CellDelegate(TableView &view, const TableModel &model)
        : QStyledItemDelegate(&view)
        , m_view(view)
        , m_model(model)
    {
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &given, const QModelIndex &index) const override
    {
        QStyleOptionViewItem option = given;
        initStyleOption(&option, index);
        const QPalette &palette = option.palette;
        const QColor ground =
            palette.color(option.state & QStyle::State_Selected ? QPalette::Highlight : QPalette::Base);
        painter->save();
        painter->fillRect(option.rect, ground);
        QRect area = option.rect.adjusted(cellPadding, 0, -cellPadding, 0);
        // The edge of the view must not cut a number so that it reads as another.
        area.setRight(std::min(area.right(), m_view.viewport()->width() - 2));
        if (!option.icon.isNull()) {
            option.icon.paint(painter, QRect(area.left(), area.top(), 14, area.height()));
            area.adjust(18, 0, 0, 0);
        }
        const QFontMetrics metrics(option.font);
        const QString text = metrics.elidedText(option.text, Qt::ElideRight, area.width());
        const QString searched = m_model.contents()->query.filter.pattern.text.trimmed();
        const bool isRemark = index.data(TableModel::remarkRole).toBool();
        if (const qsizetype at = text.indexOf(searched, 0, Qt::CaseInsensitive);
            at >= 0 && !searched.isEmpty() && !isRemark) {
            const QRect all = metrics.boundingRect(area, int(option.displayAlignment), text);
            painter->fillRect(all.left() + metrics.horizontalAdvance(text.first(at)), all.top(),
                              metrics.horizontalAdvance(text.mid(at, searched.size())), all.height(),
                              toneEmphasis(palette, Tone::Warning));
        }
        painter->setFont(option.font);
        painter->setPen(isRemark ? readable(toneText(palette, Tone::Muted), ground)
                                 : palette.color(QPalette::Text));
        drawInOwnDirection(*painter, area, int(option.displayAlignment), text);
        painter->restore();
    }

    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &,
                          const QModelIndex &index) const override
    {
        auto *const editor = new QLineEdit(parent);
        editor->setObjectName(QStringLiteral("tableCell"));
        editor->setAccessibleName(
            m_model.headerData(index.column(), Qt::Horizontal, Qt::DisplayRole).toString());
        editor->setMaxLength(std::numeric_limits<int>::max());
        editor->setText(index.data(Qt::EditRole).toString());
        emit m_view.editingChanged(true);
        return editor;
    }

    void setEditorData(QWidget *, const QModelIndex &) const override {}

    void setModelData(QWidget *editor, QAbstractItemModel *model, const QModelIndex &index) const override
    {
        if (auto *const line = static_cast<QLineEdit *>(editor); line->isModified()) {
            line->setModified(false);
            model->setData(index, line->text());
        }
    }

    void updateEditorGeometry(QWidget *editor, const QStyleOptionViewItem &option,
                              const QModelIndex &) const override
    {
        editor->setGeometry(option.rect.adjusted(0, 0, std::max(0, 120 - option.rect.width()), 0));
    }

    void destroyEditor(QWidget *editor, const QModelIndex &index) const override
    {
        QStyledItemDelegate::destroyEditor(editor, index);
        emit m_view.editingChanged(false);
    }

private:
    TableView &m_view;
    const TableModel &m_model;
};

} // namespace

TableView::TableView(TableModel &model, QWidget *parent)
    : RowTable(model, {}, parent, new TwoLineHead(model))
    , m_model(model)
{
    setObjectName(QStringLiteral("tableRows"));
    setAccessibleName(tr("Rows"));
    setAccessibleDescription(tr("Enter opens the key. F2 edits the cell in all selected rows."));
    setItemDelegate(new CellDelegate(*this, model));
    setEditTriggers(NoEditTriggers);
    setHorizontalScrollMode(ScrollPerPixel);
    setContextMenuPolicy(Qt::CustomContextMenu);
    horizontalHeader()->setSectionsClickable(true);
    connect(horizontalScrollBar(), &QScrollBar::valueChanged, viewport(), qOverload<>(&QWidget::update));
    connect(horizontalHeader(), &QHeaderView::sectionResized, this, [this] {
        if (!m_isFitting)
            m_widths.clear();
    });
    connect(&model, &TableModel::modelAboutToBeReset, this, [this] {
        m_current = m_model.rowAt(currentIndex()) ? m_model.rowAt(currentIndex())->entry.key : QByteArray();
    });
    connect(&model, &TableModel::modelReset, this, [this] {
        measureColumns();
        setCurrentIndex(
            m_model.index(std::max(m_model.contents()->placeOf(m_current), hasFocus() ? 0 : -1), 0));
        tick();
    });
    // Qt moves a selection row by row, and keeps a large one of all rows whichever keys these are then.
    connect(&model, &TableModel::rowsAboutToMove, this, [this] {
        if (const size_t count = selectedPlaces().size();
            count > 2'000 || (int(count) == m_model.rowCount() && count * m_model.columnCount() > 1'000))
            clearSelection();
    });
    auto *const clock = new QTimer(this);
    connect(clock, &QTimer::timeout, this, &TableView::tick);
    clock->start(1'000);
}

std::vector<int> TableView::selectedPlaces() const
{
    std::vector<int> places;
    for (const QItemSelectionRange &range : selectionModel()->selection()) {
        for (int row = range.top(); range.isValid() && row <= range.bottom(); ++row)
            places.push_back(row);
    }
    if (!std::ranges::is_sorted(places))
        std::ranges::sort(places);
    places.erase(std::unique(places.begin(), places.end()), places.end());
    return places;
}

/// Times run down, and the counts of subfolders change.
void TableView::tick()
{
    const int first = rowAt(0);
    m_model.followLeases(first, isVisible()
                                    ? first + viewport()->height() / verticalHeader()->defaultSectionSize()
                                    : first - 1);
    viewport()->update();
}

void TableView::measureColumns()
{
    const QFontMetrics values(valueCellFont());
    const int digit = values.horizontalAdvance(u'0');
    m_widths.clear();
    for (int column = 0; column < m_model.columnCount(); ++column) {
        QString longest;
        for (int row = 0; row < std::min(m_model.rowCount(), 30); ++row) {
            if (const QString text = m_model.index(row, column).data().toString().left(column == 0 ? 40 : 26);
                text.size() > longest.size())
                longest = text;
        }
        const bool hasTimes =
            m_model.columns()[column].kind == TableColumn::Kind::Expiry && !longest.isEmpty();
        const int content = column == 0 ? QFontMetrics(monospaceFont()).horizontalAdvance(longest) + 20
                                        : values.horizontalAdvance(longest) + digit;
        const int head = fontMetrics().horizontalAdvance(
            m_model.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString().right(20) +
            QStringLiteral(" ↑"));
        m_widths += std::max({content, head + 1, (hasTimes ? 10 : 7) * digit}) + 2 * cellPadding;
    }
    fitColumns();
}

/// The preview takes the room that is left. Without one, the key and the fields share it.
void TableView::fitColumns()
{
    const QScopedValueRollback fitting(m_isFitting, true);
    const QList<FieldPath> &fields = m_model.contents()->layout.fields;
    const qsizetype preview = fields.indexOf(FieldPath()) + 1;
    const int spare = std::max(0, viewport()->width() - std::accumulate(m_widths.begin(), m_widths.end(), 0));
    for (int column = 0; column < m_widths.size(); ++column)
        setColumnWidth(column, m_widths[column] + (preview > 0               ? spare * (column == preview)
                                                   : column <= fields.size() ? spare / int(fields.size() + 1)
                                                                             : 0));
}

void TableView::resizeEvent(QResizeEvent *event)
{
    RowTable::resizeEvent(event);
    viewport()->update();
    fitColumns();
}

void TableView::focusInEvent(QFocusEvent *event)
{
    if (!currentIndex().isValid() && event->reason() != Qt::MouseFocusReason)
        setCurrentIndex(m_model.index(0, 0));
    RowTable::focusInEvent(event);
}

/// For a screen reader, QTableView would make an index of every selected cell.
void TableView::selectionChanged(const QItemSelection &, const QItemSelection &)
{
    viewport()->update();
}

bool TableView::event(QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return RowTable::event(event);
    const auto &key = *static_cast<QKeyEvent *>(event);
    QAction *const action =
        m_bound.value(QKeyCombination(key.modifiers() & ~Qt::KeypadModifier, Qt::Key(key.key())));
    if (!action)
        return RowTable::event(event);
    event->accept();
    if (event->type() == QEvent::KeyPress && state() != EditingState)
        action->isEnabled() ? action->trigger() : emit refused(action);
    return true;
}

} // namespace etcdscope
