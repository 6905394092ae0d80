// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/lists/columnpolicy.h"

#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/menubutton.h"

#include <QAbstractItemView>
#include <QEvent>
#include <QHeaderView>
#include <QMenu>
#include <QScopedValueRollback>

#include <algorithm>
#include <numeric>
#include <utility>

namespace etcdscope {

namespace {
constexpr int columnPadding = 18;
} // namespace

/// A visible column. Widths are in pixels.
struct ColumnPolicy::Column
{
    int index = 0;
    int floor = 0; ///< the minimum width; any less would cut its title or a number
    int width = 0;
    int max = 0;

    [[nodiscard]] static int sum(const QList<Column> &columns, int Column::*part)
    {
        return std::accumulate(columns.begin(), columns.end(), 0,
                               [part](int total, const Column &one) { return total + one.*part; });
    }
};

ColumnPolicy::ColumnPolicy(QAbstractItemView &view, QHeaderView &head, const QList<ColumnRule> &rules)
    : QObject(&head)
    , m_view(view)
    , m_head(head)
    , m_cellText([](const QModelIndex &cell) { return cell.data().toString(); })
{
    head.setStretchLastSection(false);
    head.setSectionResizeMode(QHeaderView::Interactive);
    view.viewport()->installEventFilter(this);
    head.setContextMenuPolicy(Qt::CustomContextMenu);
    connect(&head, &QWidget::customContextMenuRequested, this, [this](const QPoint &place) {
        if (hasPriorities())
            menu().popup(m_head.mapToGlobal(place));
    });
    connect(&head, &QHeaderView::sectionResized, this, &ColumnPolicy::recordUserResize);
    connect(&head, &QHeaderView::sectionCountChanged, this, &ColumnPolicy::layOutColumns,
            Qt::QueuedConnection);
    connect(view.model(), &QAbstractItemModel::headerDataChanged, this, &ColumnPolicy::layOutColumns,
            Qt::QueuedConnection);
    setRules(rules);
}

ColumnPolicy *ColumnPolicy::of(const QWidget &list)
{
    return list.findChild<ColumnPolicy *>();
}

void ColumnPolicy::setRules(const QList<ColumnRule> &rules)
{
    m_rules = rules;
    layOutColumns();
}

void ColumnPolicy::setRule(int column, const ColumnRule &rule)
{
    m_rules.resize(std::max<qsizetype>(m_rules.size(), column + 1));
    m_rules[column] = rule;
    layOutColumns();
}

void ColumnPolicy::setWanted(int column, bool isWanted)
{
    ColumnRule rule = m_rules.value(column);
    if (std::exchange(rule.isWanted, isWanted) != isWanted)
        setRule(column, rule);
}

void ColumnPolicy::setScrollsHorizontally(bool scrolls)
{
    m_scrolls = scrolls;
    layOutColumns();
}

void ColumnPolicy::setUserWidth(int column, int pixels)
{
    if (std::exchange(m_userWidths[column], pixels) != pixels)
        layOutColumns();
}

void ColumnPolicy::forgetWidths()
{
    m_userWidths.clear();
    m_numberWidths.clear();
    m_nameWidths.clear();
    m_textWidths.clear();
    m_userChoices.clear();
}

void ColumnPolicy::requestRoom(int column, int pixels)
{
    m_nameWidths[column] = std::max(m_nameWidths.value(column), m_head.sectionSize(column) + pixels);
}

const QStringList &ColumnPolicy::textsOnScreen(int column)
{
    QStringList &texts = m_textsOnScreen[column];
    for (const QModelIndex &cell : texts.isEmpty() ? cellsOnScreen(column) : QModelIndexList())
        texts += cell.data().toString();
    return texts;
}

bool ColumnPolicy::hasPriorities() const
{
    return std::ranges::any_of(m_rules,
                               [](const ColumnRule &rule) { return rule.priority != ColumnRule::essential; });
}

QMenu &ColumnPolicy::menu()
{
    if (!m_menu) {
        m_menu = new QMenu(tr("Columns"), &m_view);
        m_menu->setObjectName(QStringLiteral("columnChoices"));
        m_menu->setAccessibleName(m_menu->title());
        connect(m_menu, &QMenu::aboutToShow, this, &ColumnPolicy::fillMenu);
    }
    return *m_menu;
}

void ColumnPolicy::fillMenu()
{
    m_menu->clear();
    for (int column = 0; column < count(); ++column) {
        if (!m_rules.value(column).isWanted)
            continue;
        const bool isShown = !m_head.isSectionHidden(column);
        const auto toggle = [this, column, isShown] {
            m_userChoices[column] = !isShown;
            layOutColumns();
        };
        addChoice(*m_menu, m_view.model()->headerData(column, Qt::Horizontal).toString(), isShown, toggle)
            ->setEnabled(column > 0);
    }
}

int ColumnPolicy::digitWidth() const
{
    return std::max(1, m_view.fontMetrics().horizontalAdvance(u'0'));
}

int ColumnPolicy::digitsIn(int pixels) const
{
    return (pixels + digitWidth() - 1) / digitWidth();
}

/// The number of columns. After restoreState(), the header can have more sections than the model.
int ColumnPolicy::count() const
{
    return m_view.model() ? std::min(m_head.count(), m_view.model()->columnCount()) : 0;
}

QList<ColumnPolicy::Column> ColumnPolicy::columnsThatFit(int room) const
{
    constexpr int maxTitle = 28; // a title widens its column to at most this many digit widths
    QList<Column> columns;
    for (int i = 0; i < count(); ++i) {
        const ColumnRule rule = m_rules.value(i);
        if (!rule.isWanted || !m_userChoices.value(i, true))
            continue;
        const QString title =
            m_head.isHidden() ? QString() : m_view.model()->headerData(i, Qt::Horizontal).toString();
        const int floor = std::max(
            {std::min(m_head.fontMetrics().horizontalAdvance(title) + columnPadding, maxTitle * digitWidth()),
             m_numberWidths.value(i), m_head.minimumSectionSize(), rule.min * digitWidth() / 2});
        const int width = std::max(floor, rule.min * digitWidth());
        columns += Column{i, floor, width, std::max(width, rule.max * digitWidth())};
    }
    const auto priority = [this](const Column &one) { return m_rules.value(one.index).priority; };
    QList<Column> fitting = columns;
    while (Column::sum(fitting, &Column::width) > std::max(room, 0)) {
        const int lowest = priority(std::ranges::min(fitting, {}, priority));
        if (lowest == ColumnRule::essential)
            break;
        fitting.removeIf([&](const Column &one) { return priority(one) == lowest; });
        // A column that the user has shown stays, and takes the place of no other.
        columns.removeIf(
            [&](const Column &one) { return priority(one) == lowest && !m_userChoices.contains(one.index); });
    }
    return columns;
}

/// A column of values can use any width, so it keeps a quarter of the list.
void ColumnPolicy::widenNames(QList<Column> &columns, int room) const
{
    const auto names =
        std::ranges::find_if(columns, [this](const Column &one) { return m_nameWidths.contains(one.index); });
    if (names == columns.end())
        return;
    for (Column &one : columns) {
        const bool hasValues = m_rules.value(one.index).max == ColumnRule::unlimited;
        const int needed = std::max(one.floor, hasValues ? room / 4 : m_textWidths.value(one.index));
        const int given = std::min(one.width - needed, m_nameWidths[names->index] - names->width);
        if (given > 0 && &one != &*names) {
            one.width -= given;
            names->width += given;
        }
    }
}

void ColumnPolicy::layOutColumns()
{
    if (m_isArranging)
        return;
    const QScopedValueRollback arranging(m_isArranging, true);
    const int room = m_view.maximumViewportSize().width(); // the same with and without a scroll bar
    QList<Column> columns = columnsThatFit(room);

    int spare = room - Column::sum(columns, &Column::width);
    const bool scrolls = m_scrolls || (spare < 0 && m_userChoices.key(true, -1) >= 0);
    if (const int slack = room - spare - Column::sum(columns, &Column::floor); spare < 0 && !scrolls) {
        for (Column &one : columns)
            one.width -= (one.width - one.floor) * std::min(-spare, slack) / std::max(slack, 1);
    }
    QList<Column *> growing; // least room to grow first, so the width they leave goes to the others
    for (Column &one : columns)
        growing += &one;
    std::ranges::stable_sort(growing, {}, [](const Column *one) { return one->max - one->width; });
    for (qsizetype i = 0; i < growing.size() && spare > 0; ++i) {
        const int more = std::min(growing[i]->max - growing[i]->width, spare / int(growing.size() - i));
        growing[i]->width += more;
        spare -= more;
    }
    widenNames(columns, room);

    Column *content = nullptr;
    for (Column &one : columns)
        content = m_rules.value(one.index).max == ColumnRule::unlimited ? &one : content;
    const auto rest = [&] {
        return m_view.viewport()->width() - Column::sum(columns, &Column::width) + content->width;
    };
    const auto userWidth = [this](const Column &one) {
        const int width = m_userWidths.value(one.index);
        return width > 0 ? std::max(width, m_numberWidths.value(one.index)) : 0;
    };
    for (Column &one : columns) {
        if (const int width = userWidth(one); width > 0 && &one != content)
            one.width = scrolls || !content
                            ? width
                            : std::min(width, one.width + std::max(0, rest() - content->floor));
    }
    if (content) {
        const int width = scrolls || content != &columns.last() ? userWidth(*content) : 0;
        const int least = scrolls ? m_rules.value(content->index).min * digitWidth() : 0;
        const int available = std::max({rest(), content->floor, least});
        content->width = width == 0 ? available : scrolls ? width : std::min(width, available);
    }

    for (int i = 0; i < count(); ++i) {
        const auto shown = std::ranges::find(columns, i, &Column::index);
        m_head.setSectionHidden(i, shown == columns.end());
        if (const int width = shown == columns.end() ? m_userWidths.value(i) : shown->width; width > 0)
            m_head.resizeSection(i, width);
    }
}

void ColumnPolicy::recordUserResize(int column, int before, int now)
{
    if (m_isArranging)
        return;
    if (before == 0 || now == 0) { // the header is hiding or showing the column
        m_rules.resize(std::max<qsizetype>(m_rules.size(), column + 1));
        m_rules[column].isWanted = now > 0;
        QMetaObject::invokeMethod(this, &ColumnPolicy::layOutColumns, Qt::QueuedConnection);
        return;
    }
    m_userWidths[column] = now;
    emit columnResizedByUser(column);
    layOutColumns();
}

QModelIndexList ColumnPolicy::cellsOnScreen(int column) const
{
    QModelIndexList cells;
    const int x = m_head.sectionViewportPosition(column) + 1;
    for (int y = 0; y < m_view.viewport()->height();) {
        const QModelIndex cell = m_view.indexAt({x, y});
        if (!cell.isValid())
            break;
        const QRect place = m_view.visualRect(cell);
        y = std::max(y, place.bottom()) + 1;
        if (place.width() <= m_head.sectionSize(column)) // skip a heading that spans several columns
            cells += cell;
    }
    return cells;
}

void ColumnPolicy::measureCells()
{
    constexpr int iconWidth = 25; // the model does not say whether a text has an icon
    m_isMeasureDue = false;
    bool isCut = !m_nameWidths.isEmpty();
    for (int column = 0; column < count(); ++column) {
        const int side = m_view.model()->headerData(column, Qt::Horizontal, Qt::TextAlignmentRole).toInt();
        const bool isNumber = side & Qt::AlignRight;
        if ((!isNumber && m_nameWidths.isEmpty()) || m_head.isSectionHidden(column) ||
            m_rules.value(column).max == ColumnRule::unlimited)
            continue;
        int &widest = (isNumber ? m_numberWidths : m_textWidths)[column];
        for (const QModelIndex &cell : cellsOnScreen(column)) {
            const QVariant font = cell.data(Qt::FontRole);
            const QFontMetrics metrics =
                font.isValid() ? QFontMetrics(font.value<QFont>()) : m_head.fontMetrics();
            const QVariant bothLines = isNumber ? QVariant() : cell.data(Qt::AccessibleTextRole);
            const int width = metrics.horizontalAdvance(
                withoutFarMiddle(bothLines.isValid() ? bothLines.toString() : m_cellText(cell)));
            widest = std::max(widest, width + columnPadding + (isNumber ? 0 : iconWidth));
        }
        isCut = isCut || widest > m_head.sectionSize(column);
    }
    if (isCut)
        layOutColumns();
}

bool ColumnPolicy::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::Show)
        layOutColumns();
    if (event->type() == QEvent::Paint)
        m_textsOnScreen.clear();
    // Measure later, because a column must not be resized while it is painted.
    if (event->type() == QEvent::Paint && !std::exchange(m_isMeasureDue, true))
        QMetaObject::invokeMethod(this, &ColumnPolicy::measureCells, Qt::QueuedConnection);
    return false;
}

QByteArray ColumnPolicy::saveState()
{
    const QScopedValueRollback arranging(m_isArranging, true);
    for (int i = 0; i < count(); ++i) {
        const int width = m_userWidths.value(i);
        m_head.setSectionResizeMode(i, width > 0 ? QHeaderView::Interactive : QHeaderView::Fixed);
        if (width > 0) // save the dragged width, even if the column is narrower now
            m_head.resizeSection(i, width);
    }
    const QByteArray state = m_head.saveState();
    m_head.setSectionResizeMode(QHeaderView::Interactive);
    m_isArranging = false;
    layOutColumns();
    return state;
}

void ColumnPolicy::restoreState(const QByteArray &state)
{
    const QScopedValueRollback arranging(m_isArranging, true);
    // Keep the header clickable: the state may be from a release in which the list could not be sorted.
    const bool isClickable = m_head.sectionsClickable();
    if (!m_head.restoreState(state))
        return;
    m_head.setSectionsClickable(isClickable);
    m_head.setStretchLastSection(false);
    for (int i = 0; i < count(); ++i) {
        if (m_rules.value(i).isOptional)
            m_rules[i].isWanted = !m_head.isSectionHidden(i);
        m_head.showSection(i); // show it first, because a hidden section reports the size 0
        m_userWidths[i] = m_head.sectionResizeMode(i) == QHeaderView::Interactive ? m_head.sectionSize(i) : 0;
    }
    m_head.setSectionResizeMode(QHeaderView::Interactive);
    m_isArranging = false;
    layOutColumns();
}

} // namespace etcdscope
