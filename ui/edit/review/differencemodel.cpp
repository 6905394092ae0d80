// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/review/differencemodel.h"

#include "ui/edit/values/linetext.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

DifferenceModel::DifferenceModel(QObject *parent, QString timeTitle)
    : QAbstractTableModel(parent)
    , m_timeTitle(std::move(timeTitle))
    , m_lines(new LineCache(this))
{
    connect(m_lines, &LineCache::lineDecoded, this, [this] {
        if (rowCount() > 0)
            emit dataChanged(index(0, ChangeColumn), index(rowCount() - 1, ChangeColumn));
    });
}

void DifferenceModel::setItems(std::vector<State> states)
{
    beginResetModel();
    m_lines->clear();
    m_states = std::move(states);
    ++m_generation;
    matchNames();
    listRows();
    endResetModel();
}

void DifferenceModel::updateStates(std::vector<State> states)
{
    const bool keepsRows = std::ranges::equal(states, m_states, {}, &State::isHidden, &State::isHidden);
    m_states = std::move(states);
    keepsRows ? announceChecks() : sort(m_sortColumn, m_order);
}

void DifferenceModel::setShownKinds(const Kinds &kinds)
{
    m_kinds = kinds;
    sort(m_sortColumn, m_order);
}

void DifferenceModel::setNameFilter(std::function<bool(const QByteArray &)> matches)
{
    m_nameFilter = std::move(matches);
    matchNames();
    sort(m_sortColumn, m_order);
}

void DifferenceModel::matchNames()
{
    m_hasOtherName.assign(m_states.size(), false);
    for (size_t item = 0; m_nameFilter && !isLocked() && item < m_states.size(); ++item)
        m_hasOtherName[item] = !m_nameFilter(nameOf(item));
}

void DifferenceModel::sort(int column, Qt::SortOrder order)
{
    beginResetModel();
    m_sortColumn = std::max<int>(column, KeyColumn);
    m_order = order;
    listRows();
    endResetModel();
}

bool DifferenceModel::isShown(size_t item) const
{
    const State &state = m_states[item];
    return !state.isHidden && !m_hasOtherName[item] &&
           (isLocked() ? state.kind != Kind::Same : m_kinds[size_t(state.kind)]);
}

bool DifferenceModel::isChosen(size_t item) const
{
    return m_states[item].isChecked && isShown(item) && canCheck(item);
}

void DifferenceModel::listRows()
{
    m_shown.clear();
    std::array<std::vector<size_t>, kindCount> groups;
    for (size_t item = 0; item < m_states.size(); ++item) {
        if (isShown(item))
            groups[m_sortColumn == ChangeColumn ? size_t(m_states[item].kind) : 0].push_back(item);
    }
    for (const std::vector<size_t> &group : groups)
        m_shown.insert(m_shown.end(), group.begin(), group.end());
    if (m_sortColumn == TimeColumn)
        std::ranges::stable_sort(m_shown, {}, [this](size_t item) { return revisionOf(item); });
    if (m_order == Qt::DescendingOrder)
        std::ranges::reverse(m_shown);
    countChecks();
}

int DifferenceModel::rowOfItem(size_t item) const
{
    const auto found = std::ranges::find(m_shown, item);
    return found == m_shown.end() ? -1 : int(found - m_shown.begin());
}

void DifferenceModel::toggleChecks(const std::vector<int> &rows)
{
    if (isLocked())
        return;
    const bool checks = std::ranges::any_of(
        rows, [this](int row) { return canCheck(itemOfRow(row)) && !m_states[itemOfRow(row)].isChecked; });
    for (const int row : rows) {
        if (const size_t item = itemOfRow(row); canCheck(item))
            m_states[item].isChecked = checks;
    }
    announceChecks();
}

void DifferenceModel::toggleAllChecks()
{
    const bool checks = m_tally.unchecked > 0;
    for (const size_t item : m_shown) {
        if (canCheck(item) && (!checks || !m_states[item].isRisky))
            m_states[item].isChecked = checks;
    }
    announceChecks();
}

void DifferenceModel::announceChecks()
{
    countChecks();
    if (rowCount() > 0)
        emit dataChanged(index(0, KeyColumn), index(rowCount() - 1, ChangeColumn));
    emit checksChanged();
}

void DifferenceModel::countChecks()
{
    m_tally = {};
    for (const size_t item : m_shown) {
        if (!canCheck(item))
            continue;
        const State &state = m_states[item];
        ++m_tally.checkable;
        m_tally.checked += state.isChecked ? 1 : 0;
        m_tally.unchecked += state.isChecked || state.isRisky ? 0 : 1;
    }
}

QString DifferenceModel::valueChangeText(const LineCache::Row &row) const
{
    return row.before == row.after ? QString() : LineText::change(m_lines->line(row));
}

int DifferenceModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_shown.size());
}

int DifferenceModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : (m_timeTitle.isEmpty() ? ChangeColumn : TimeColumn) + 1;
}

QVariant DifferenceModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    const bool isSorted = section == m_sortColumn;
    // The rows start out sorted by key, so the first click on the sorted column must reverse the order.
    if (role == Qt::InitialSortOrderRole)
        return int(isSorted && m_order == Qt::AscendingOrder ? Qt::DescendingOrder : Qt::AscendingOrder);
    if (role != Qt::DisplayRole)
        return {};
    const QString title = QStringList{tr("Key"), tr("Change"), m_timeTitle}.value(section);
    return isSorted ? QString(title + sortArrow(m_order)) : title;
}

QVariant DifferenceModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const size_t item = itemOfRow(index.row());
    const auto text = [this, item, column = index.column()] {
        if (column == KeyColumn)
            return listedName(nameOf(item));
        return column == ChangeColumn ? changeOf(item).text : timeTextOf(item);
    };
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        return text();
    case Qt::ToolTipRole:
        return plainToolTip(text());
    case Qt::AccessibleDescriptionRole:
        return linkOf(item);
    case Qt::CheckStateRole:
        if (index.column() != KeyColumn)
            return {};
        return int(isChosen(item) ? Qt::Checked : Qt::Unchecked);
    default:
        return {};
    }
}

Qt::ItemFlags DifferenceModel::flags(const QModelIndex &index) const
{
    const bool isCheckable = index.column() == KeyColumn && !isLocked() && canCheck(itemOfRow(index.row()));
    return QAbstractTableModel::flags(index).setFlag(Qt::ItemIsUserCheckable, isCheckable);
}

bool DifferenceModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::CheckStateRole || !flags(index).testFlag(Qt::ItemIsUserCheckable))
        return false;
    if (value.toInt() != data(index, role).toInt())
        toggleChecks({index.row()});
    return true;
}

} // namespace etcdscope
