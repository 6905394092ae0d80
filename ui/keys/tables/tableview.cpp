// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tables/tableview.h"

#include "core/keys/search/rowfilter.h"
#include "ui/keys/tables/rowmodel.h"
#include "ui/text/lookalikes.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/style/palette.h"
#include "ui/widgets/textdirection.h"
#include "ui/workspace/sheets/question.h"

#include <QAbstractItemModel>
#include <QApplication>
#include <QColor>
#include <QEvent>
#include <QFocusEvent>
#include <QFontMetrics>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QModelIndex>
#include <QMouseEvent>
#include <QPainter>
#include <QPalette>
#include <QRect>
#include <QResizeEvent>
#include <QScrollBar>
#include <QSize>
#include <QStyle>
#include <QStyleOptionViewItem>
#include <QStyledItemDelegate>
#include <QTimer>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int cellPadding = 8;
constexpr int maxScatteredRows = 2'000; // Qt takes too long to move or paint a selection of more ranges
constexpr int maxNameLength = 80;       // in characters; a longer name is cut in a narrow table

/// With the room for an icon, and without the padding.
int widthOfName(const QString &name)
{
    return QFontMetrics(monospaceFont()).horizontalAdvance(name) + 20;
}

/// Cuts the end of a name, unless one of the rows around it would then read the same.
QString cutRowName(const QModelIndex &cell, const QFontMetrics &font, int width)
{
    constexpr int reach = 30; // rows; about a screen
    const QString name = cell.data().toString();
    if (font.horizontalAdvance(withoutFarMiddle(name, width)) <= width && !mayHaveLookalike(name))
        return name;
    QStringList others;
    for (int row = std::max(cell.row() - reach, 0);
         row <= cell.row() + reach && cell.siblingAtRow(row).isValid(); ++row)
        others += cell.siblingAtRow(row).data().toString();
    return elideApart(name, others, font, width, Qt::ElideRight);
}

/// Whether `event` is about the shortcut of Save or of Stage.
bool isSaveOrStageKey(const QEvent &event)
{
    if (event.type() != QEvent::ShortcutOverride && event.type() != QEvent::KeyPress)
        return false;
    const auto &key = static_cast<const QKeyEvent &>(event);
    return key.key() == Qt::Key_S && (key.modifiers() & ~Qt::ShiftModifier) == Qt::ControlModifier;
}

bool isInQuestion(const QWidget *widget)
{
    while (widget && !dynamic_cast<const QuestionSheet *>(widget))
        widget = widget->parentWidget();
    return widget != nullptr;
}

class ColumnHead final : public QHeaderView
{
public:
    explicit ColumnHead(const RowModel &model)
        : QHeaderView(Qt::Horizontal)
        , m_model(model)
    {
    }

    [[nodiscard]] QSize sizeHint() const override
    {
        return {0, FrameRow::heightOf(FrameRow::Kind::Second, fontMetrics())};
    }

protected:
    void paintSection(QPainter *painter, const QRect &area, int section) const override
    {
        const auto data = [&](int role) { return m_model.headerData(section, Qt::Horizontal, role); };
        painter->fillRect(area, palette().window());
        painter->fillRect(area.adjusted(0, area.height() - 1, 0, 0), palette().midlight());
        if (section + 1 < count())
            painter->fillRect(QRect(area.right(), area.top() + 4, 1, area.height() - 9),
                              palette().midlight());
        const QVariant isDescending = data(RowModel::descendingRole);
        const QString arrow = !isDescending.isValid() ? QString()
                              : isDescending.toBool() ? QStringLiteral(" ↓")
                                                      : QStringLiteral(" ↑");
        const QRect line(area.left() + cellPadding, area.top() + (area.height() - fontMetrics().height()) / 2,
                         area.width() - 2 * cellPadding, fontMetrics().height());
        const int alignment = data(Qt::TextAlignmentRole).toInt();
        painter->setPen(toneText(palette(), Tone::Muted, QPalette::Window));
        drawInOwnDirection(
            *painter, line, alignment,
            fontMetrics().elidedText(data(Qt::DisplayRole).toString() + arrow, Qt::ElideLeft, line.width()));
    }

private:
    const RowModel &m_model;
};

class CellDelegate final : public QStyledItemDelegate
{
public:
    CellDelegate(TableView &view, const RowModel &model)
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
        const QRect area = textArea(option);
        option.icon.paint(painter, QRect(option.rect.left() + cellPadding, area.top(), 14, area.height()));
        const QString text = shownText(option);
        const QString searched = m_model.highlightedSearchText().trimmed();
        const bool isRemark = index.data(RowModel::remarkRole).toBool();
        if (const qsizetype at = text.indexOf(searched, 0, Qt::CaseInsensitive);
            at >= 0 && !searched.isEmpty() && !isRemark)
            painter->fillRect(placeOf(option, at, at + searched.size()),
                              toneEmphasis(palette, Tone::Warning));
        painter->setFont(option.font);
        QRegion rest = option.rect;
        const auto draw = [&](const QRegion &part, const QColor &colour) {
            painter->setClipRegion(part);
            painter->setPen(colour);
            drawInOwnDirection(*painter, area, int(option.displayAlignment), text);
        };
        for (const CellSpan &span : m_model.linkAndProblemSpansAt(index)) {
            const QRect place = placeOf(option, span.begin, span.end);
            draw(rest & place.adjusted(0, 0, 0, 2),
                 readable(span.isFault() ? toneText(palette, Tone::Warning) : palette.color(QPalette::Link),
                          ground));
            for (int x = 0; span.isFault() && x < place.width(); ++x) // a wavy line
                painter->drawPoint(place.left() + x, place.bottom() + std::abs(x % 4 - 2));
            rest -= place;
        }
        draw(rest,
             isRemark ? readable(toneText(palette, Tone::Muted), ground) : palette.color(QPalette::Text));
        painter->restore();
    }

    [[nodiscard]] QByteArray linkAt(QStyleOptionViewItem option, const QModelIndex &index,
                                    const QPoint &place) const
    {
        initStyleOption(&option, index);
        for (const CellSpan &span : m_model.linkAndProblemSpansAt(index)) {
            if (placeOf(option, span.begin, span.end).contains(place))
                return span.target;
        }
        return {};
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
        connect(editor, &QLineEdit::textChanged, &m_view,
                [&view = m_view, cell = QPersistentModelIndex(index)](const QString &text) {
                    if (cell.isValid())
                        emit view.cellTextChanged(cell, text);
                });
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
    bool eventFilter(QObject *editor, QEvent *event) override
    {
        // The question before closing is about this text, so Keep Editing must find the editor still open.
        if (event->type() == QEvent::FocusOut && isInQuestion(QApplication::focusWidget()))
            return false;
        if (!isSaveOrStageKey(*event))
            return QStyledItemDelegate::eventFilter(editor, event);
        event->accept();
        if (event->type() == QEvent::KeyPress)
            m_view.commitCell();
        return true;
    }

    [[nodiscard]] QRect textArea(const QStyleOptionViewItem &option) const
    {
        QRect area = option.rect.adjusted(cellPadding + (option.icon.isNull() ? 0 : 18), 0, -cellPadding, 0);
        // The edge of the view must not cut a number so that it reads as another.
        area.setRight(std::min(area.right(), m_view.viewport()->width() - 2));
        return area;
    }

    [[nodiscard]] QString shownText(const QStyleOptionViewItem &option) const
    {
        const QFontMetrics font(option.font);
        const int width = textArea(option).width();
        return option.index.column() == 0 ? cutRowName(option.index, font, width)
                                          : font.elidedText(option.text, Qt::ElideRight, width);
    }

    /// Where these characters of the cell's text are painted.
    [[nodiscard]] QRect placeOf(const QStyleOptionViewItem &option, qsizetype begin, qsizetype end) const
    {
        const QFontMetrics metrics(option.font);
        const QRect area = textArea(option);
        const QString text = shownText(option);
        const QRect all = metrics.boundingRect(area, int(option.displayAlignment), text);
        return {all.left() + metrics.horizontalAdvance(text.left(begin)), all.top(),
                metrics.horizontalAdvance(text.mid(begin, end - begin)), all.height()};
    }

    TableView &m_view;
    const RowModel &m_model;
};

} // namespace

TableView::TableView(RowModel &model, QWidget *parent)
    : RowTable(model, {}, parent, new ColumnHead(model))
    , m_model(model)
{
    setObjectName(QStringLiteral("tableRows"));
    setAccessibleName(tr("Rows"));
    setAccessibleDescription(tr("Enter opens the key. F2 edits the cell in all selected rows."));
    setItemDelegate(new CellDelegate(*this, model));
    setMouseTracking(true);
    setEditTriggers(NoEditTriggers);
    setHorizontalScrollMode(ScrollPerPixel);
    setContextMenuPolicy(Qt::CustomContextMenu);
    horizontalHeader()->setSectionsClickable(true);
    connect(horizontalScrollBar(), &QScrollBar::valueChanged, viewport(), qOverload<>(&QWidget::update));
    ColumnPolicy::of(*this)->setScrollsHorizontally(true);
    connect(&model, &RowModel::modelAboutToBeReset, this, [this] {
        m_wasSelected = selectionModel()->hasSelection();
        m_cellBeforeReset = nameOf(currentIndex());
    });
    connect(&model, &RowModel::modelReset, this, [this] {
        measureColumns();
        widenForNames();
        restoreCurrentCell();
        tick();
    });
    connect(&model, &RowModel::cellEdited, this, [this](const QModelIndex &cell, const QString &text) {
        m_editedCell = nameOf(cell);
        m_editedText = text;
    });
    connect(&model, &RowModel::rowsAboutToMove, this, &TableView::setLargeSelectionAside);
    connect(&model, &RowModel::layoutChanged, this, &TableView::restoreLargeSelection);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, &TableView::widenForNames);
    connect(&model, &RowModel::rowsInserted, this, &TableView::widenForNames, Qt::QueuedConnection);
    connect(&model, &RowModel::layoutChanged, this, &TableView::widenForNames, Qt::QueuedConnection);
    m_click.setSingleShot(true);
    connect(&m_click, &QTimer::timeout, this, &TableView::clickEnded);
    auto *const clock = new QTimer(this);
    connect(clock, &QTimer::timeout, this, &TableView::tick);
    clock->start(1'000);
}

/// Qt moves a selection cell by cell, and keeps a large one of all rows whichever keys these are then.
void TableView::setLargeSelectionAside()
{
    const std::vector<int> places = selectedPlaces();
    const qsizetype count = std::ssize(places);
    const bool isAll = count == m_model.rowCount();
    if (count <= maxScatteredRows && (!isAll || count * m_model.columnCount() <= 1'000))
        return;
    for (qsizetype i = 0; count <= RowFilter::maxRows && i < count; ++i)
        m_keysSetAside += m_model.keyAt(places[size_t(i)]);
    clearSelection();
}

void TableView::restoreLargeSelection()
{
    std::vector<int> places;
    for (const QByteArray &key : std::exchange(m_keysSetAside, {})) {
        if (const int place = m_model.rowOfKey(key); place >= 0)
            places.push_back(place);
    }
    std::ranges::sort(places);
    QItemSelection rows;
    for (size_t first = 0, last = 0; first < places.size(); first = ++last) {
        while (last + 1 < places.size() && places[last + 1] == places[last] + 1)
            ++last;
        rows.select(m_model.index(places[first], 0), m_model.index(places[last], m_model.columnCount() - 1));
    }
    if (!rows.isEmpty() && rows.size() <= maxScatteredRows)
        selectionModel()->select(rows, QItemSelectionModel::Select);
}

std::vector<int> TableView::selectedPlaces() const
{
    return selectedRowsOf(*this);
}

QModelIndex TableView::selectedCell() const
{
    const QModelIndex current = currentIndex();
    if (selectionModel()->isSelected(current))
        return current;
    const std::vector<int> places = selectedPlaces();
    return places.empty() ? QModelIndex() : current.siblingAtRow(places.front());
}

bool TableView::hasEditedCell() const
{
    const auto *const editor = qobject_cast<QLineEdit *>(indexWidget(currentIndex()));
    return editor && editor->isModified();
}

void TableView::commitCell()
{
    if (QWidget *const editor = indexWidget(currentIndex())) {
        commitData(editor);
        closeEditor(editor, QAbstractItemDelegate::NoHint);
    }
}

void TableView::reopenCell(const QString &refusedText)
{
    const auto reopen = [this, refusedText] {
        const QModelIndex cell = currentIndex();
        if (!hasFocus() || m_editedCell != nameOf(cell) || m_editedText != refusedText ||
            !cell.flags().testFlag(Qt::ItemIsEditable))
            return;
        edit(cell);
        if (auto *const line = qobject_cast<QLineEdit *>(indexWidget(cell))) {
            line->setText(refusedText);
            line->setModified(true);
        }
    };
    if (state() == EditingState) // text can be refused before its editor has closed
        QTimer::singleShot(0, this, reopen);
    else
        reopen();
}

void TableView::showFooter(QWidget &footer, bool isWanted) const
{
    footer.setVisible(isWanted && (!footer.isHidden() || !m_click.isActive()));
}

TableView::CellName TableView::nameOf(const QModelIndex &cell) const
{
    return {m_model.keyAt(cell.row()),
            m_model.headerData(cell.column(), Qt::Horizontal, Qt::DisplayRole).toString()};
}

/// Another client's write can add or remove columns, which resets the model. The user stays in the same cell.
void TableView::restoreCurrentCell()
{
    const int row = m_model.rowOfKey(m_cellBeforeReset.key);
    QModelIndex current = m_model.index(std::max(row, hasFocus() ? 0 : -1), 0);
    for (int column = 0; row >= 0 && column < m_model.columnCount(); ++column) {
        if (const QModelIndex cell = m_model.index(row, column); nameOf(cell) == m_cellBeforeReset)
            current = cell;
    }
    // Only the user selects, or a row that they have not chosen would become the target of commands.
    selectionModel()->setCurrentIndex(current, QItemSelectionModel::NoUpdate);
    if (row >= 0 && m_wasSelected)
        setCurrentIndex(current);
}

/// Times run down, and the counts of subfolders change.
void TableView::tick()
{
    const int first = rowAt(0);
    m_model.requestLeaseTimes(first, isVisible() ? first + viewport()->height() /
                                                               verticalHeader()->defaultSectionSize()
                                                 : first - 1);
    viewport()->update();
}

void TableView::measureColumns()
{
    const QFontMetrics values(valueCellFont());
    const int digit = values.horizontalAdvance(u'0');
    ColumnPolicy &policy = *ColumnPolicy::of(*this);
    QList<ColumnRule> rules;
    for (int column = 0; column < m_model.columnCount(); ++column) {
        QString longest;
        for (int row = 0; row < std::min(m_model.rowCount(), 30); ++row) {
            if (const QString text =
                    m_model.index(row, column).data().toString().left(column == 0 ? maxNameLength : 26);
                text.size() > longest.size())
                longest = text;
        }
        const bool hasTimes = m_model.headerData(column, Qt::Horizontal, RowModel::countdownRole).toBool() &&
                              !longest.isEmpty();
        const int content = column == 0 ? widthOfName(longest) : values.horizontalAdvance(longest) + digit;
        const int head = fontMetrics().horizontalAdvance(
            m_model.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString().right(20) +
            QStringLiteral(" ↑"));
        const bool grows = m_model.headerData(column, Qt::Horizontal, RowModel::growsRole).toBool();
        const int width = std::max({content, head + 1, (hasTimes ? 10 : 7) * digit}) + 2 * cellPadding;
        rules += ColumnRule{.min = policy.digitsIn(width), .max = grows ? ColumnRule::unlimited : 0};
    }
    policy.forgetWidths();
    policy.setRules(rules);
    m_nameRule = rules.value(0);
}

/// Names are the last thing to be cut, so their column grows when a longer one comes into sight.
void TableView::widenForNames()
{
    ColumnPolicy &policy = *ColumnPolicy::of(*this);
    int digits = 0;
    for (int row = std::max(rowAt(0), 0);
         row < m_model.rowCount() && rowViewportPosition(row) < viewport()->height(); ++row)
        digits = std::max(
            digits, policy.digitsIn(widthOfName(m_model.index(row, 0).data().toString()) + 2 * cellPadding));
    digits = std::min(
        digits, policy.digitsIn(std::max(viewport()->width(), widthOfName(QString(maxNameLength, u'0')))));
    if (digits > m_nameRule.min) {
        m_nameRule.min = digits;
        policy.setRule(0, m_nameRule);
    }
}

QByteArray TableView::linkAt(const QPoint &place) const
{
    const QModelIndex cell = indexAt(place);
    if (m_model.linkAndProblemSpansAt(cell).empty())
        return {};
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    option.rect = visualRect(cell);
    return static_cast<const CellDelegate *>(itemDelegate())->linkAt(option, cell, place);
}

/// A click with a modifier only selects.
bool TableView::viewportEvent(QEvent *event)
{
    // A double click may have opened another folder, whose row under the pointer must not be selected.
    if (event->type() == QEvent::MouseMove && m_isDoubleClicking &&
        static_cast<QMouseEvent *>(event)->buttons())
        return true;
    if (event->type() == QEvent::MouseButtonDblClick)
        m_isDoubleClicking = true;
    if (event->type() == QEvent::MouseMove || event->type() == QEvent::MouseButtonPress ||
        event->type() == QEvent::MouseButtonRelease) {
        const auto &mouse = *static_cast<QMouseEvent *>(event);
        const QByteArray link =
            mouse.modifiers() == Qt::NoModifier ? linkAt(mouse.position().toPoint()) : QByteArray();
        link.isEmpty() ? viewport()->unsetCursor() : viewport()->setCursor(Qt::PointingHandCursor);
        if (event->type() == QEvent::MouseButtonPress) {
            m_pressed = link;
            m_isDoubleClicking = false;
            if (mouse.position().y() > viewport()->height() / 2)
                m_click.start(QApplication::doubleClickInterval());
        } else if (mouse.button() == Qt::LeftButton && std::exchange(m_pressed, {}) == link &&
                   !link.isEmpty()) {
            emit linkClicked(link);
        }
    }
    return RowTable::viewportEvent(event);
}

void TableView::resizeEvent(QResizeEvent *event)
{
    RowTable::resizeEvent(event);
    widenForNames();
    viewport()->update();
}

void TableView::focusInEvent(QFocusEvent *event)
{
    RowTable::focusInEvent(event);
    if (event->reason() == Qt::TabFocusReason && !selectionModel()->hasSelection())
        selectRow(currentIndex().row());
}

/// For a screen reader, QTableView would make an index of every selected cell.
void TableView::selectionChanged(const QItemSelection &, const QItemSelection &)
{
    viewport()->update();
}

/// Beside the names, F2 edits the cell and is not the shortcut of Rename.
bool TableView::event(QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride || static_cast<QKeyEvent *>(event)->key() != Qt::Key_F2 ||
        currentIndex().column() < 1)
        return RowTable::event(event);
    event->accept();
    return true;
}

/// Keys that are ignored here reach the commands on keys, as F2 on a name does.
void TableView::keyPressEvent(QKeyEvent *event)
{
    const QModelIndex cell = currentIndex();
    const Qt::KeyboardModifiers modifiers = event->modifiers() & ~Qt::KeypadModifier;
    const bool isSelected = selectionModel()->hasSelection();
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        if (cell.isValid() && state() != EditingState)
            emit modifiers == Qt::ControlModifier ? linkRequested() : openRequested(cell);
    } else if (event->key() == Qt::Key_F2 && !modifiers && cell.column() > 0) {
        if (state() != EditingState)
            emit editRequested();
    } else if (event->key() == Qt::Key_Down && !modifiers && cell.isValid() && !isSelected) {
        setCurrentIndex(cell);
    } else if (event == QKeySequence::Copy) {
        event->ignore();
    } else {
        RowTable::keyPressEvent(event);
    }
}

} // namespace etcdscope
