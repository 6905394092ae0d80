// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usagemodel.h"

#include "core/analysis/usage/usagereport.h"
#include "core/analysis/usage/writerates.h"
#include "core/base/steadytime.h"
#include "core/text/naturalorder.h"
#include "ui/analysis/usage/usagecells.h"
#include "ui/analysis/usage/usagenode.h"
#include "ui/widgets/lists/headersort.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/plaintext.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QList>
#include <QModelIndex>
#include <QString>
#include <QVariant>

#include <algorithm>
#include <climits>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

void renumberRows(UsageNode &parent)
{
    int position = 0;
    for (const auto &child : parent.children)
        child->position = position++;
}

/// Whether a busy key or folder that the report does not list gets a row. It needs more than two changes in
/// the last minute, or over 2 % of all bytes or changes.
bool deservesRow(const WriteRate &rate, const WriteRate &total, double seconds)
{
    constexpr double minShare = 0.02;
    const double changes = rate.now.writes + rate.now.deletes;
    const bool hasLargeShare = rate.now.bytes > minShare * total.now.bytes ||
                               changes > minShare * (total.now.writes + total.now.deletes);
    return !rate.name.isEmpty() && changes > 0 && (changes * seconds > 2.5 || hasLargeShare);
}

void subtractRates(WriteRate::Rates &from, const WriteRate::Rates &part)
{
    // Clamp to 0, so that floating-point errors do not leave a tiny rate where nothing is written.
    const auto rest = [](double all, double some) { return all - some > 1e-6 ? all - some : 0; };
    from = {rest(from.writes, part.writes), rest(from.deletes, part.deletes), rest(from.bytes, part.bytes)};
}

} // namespace

UsageModel::UsageModel(QObject *parent)
    : QAbstractItemModel(parent)
    , m_report(std::make_shared<UsageReport>())
    , m_root(std::make_unique<UsageNode>(UsageNode{.row = &m_report->root}))
{
}

UsageModel::~UsageModel() = default;

void UsageModel::setReport(std::shared_ptr<const UsageReport> report, const WriteRates *rates)
{
    beginResetModel();
    m_heldPositions.clear();
    const bool keepsOrder = m_isHeld && report->request == m_report->request;
    for (const UsageNode *parent : keepsOrder ? instantiatedNodes() : QList<UsageNode *>()) {
        for (const auto &child : parent->children)
            m_heldPositions.insert(child->id(), child->position);
    }
    std::vector<UsageRow> unlisted;
    for (const UsageNode *node : std::exchange(m_unlisted, {}))
        unlisted.push_back(*node->row);
    m_report = std::move(report);
    m_rates = rates;
    m_root = std::make_unique<UsageNode>(UsageNode{.row = &m_report->root});
    m_now = steadyNow();
    m_total = m_rates ? m_rates->total(m_now) : WriteRate();
    for (const UsageRow &row : unlisted)
        addRowMissingFromReport(row.name, row.kind == UsageRow::Kind::Folder, false);
    endResetModel();
}

UsageNode &UsageModel::nodeAt(const QModelIndex &index) const
{
    return index.isValid() ? *static_cast<UsageNode *>(index.internalPointer()) : *m_root;
}

QModelIndex UsageModel::indexOf(const UsageNode &node) const
{
    return node.parent ? createIndex(node.position, 0, &node) : QModelIndex();
}

const std::vector<std::unique_ptr<UsageNode>> &UsageModel::childrenOf(UsageNode &node) const
{
    if (!std::exchange(node.isFilled, true)) {
        for (const UsageRow &row : node.row->children)
            node.children.push_back(std::make_unique<UsageNode>(UsageNode{.row = &row, .parent = &node}));
        sortChildren(node);
    }
    return node.children;
}

UsageNode &UsageModel::nearestNode(const QByteArray &name, bool isFolder) const
{
    for (UsageNode *node = m_root.get();;) {
        UsageNode *deeper = nullptr;
        for (const auto &child : childrenOf(*node)) {
            if (child->row->name == name && (isFolder ? child->isFolder() : child->isKey()))
                return *child;
            if (child->isFolder() && name.startsWith(child->row->name))
                deeper = child.get();
        }
        if (!deeper)
            return *node;
        node = deeper;
    }
}

QByteArrayList UsageModel::pathOf(const UsageNode &node)
{
    return node.parent ? pathOf(*node.parent) << node.id() : QByteArrayList();
}

UsageNode &UsageModel::nodeAtPath(const QByteArrayList &path) const
{
    // The rows above the target can differ between reports, so also enter any folder that contains it.
    const QByteArray last = path.value(path.size() - 1).mid(1);
    for (UsageNode *node = m_root.get();;) {
        const auto &children = childrenOf(*node);
        const auto next = std::ranges::find_if(children, [&](const auto &child) {
            return path.contains(child->id()) || (child->isFolder() && last.startsWith(child->row->name));
        });
        if (next == children.end())
            return *node;
        node = next->get();
        if (node->id() == path.last())
            return *node;
    }
}

QList<UsageNode *> UsageModel::instantiatedNodes() const
{
    QList<UsageNode *> nodes{m_root.get()};
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        const UsageNode *const node = nodes[i];
        for (const auto &child : node->children) {
            if (!child->children.empty())
                nodes += child.get();
        }
    }
    return nodes;
}

const std::optional<WriteRate> &UsageModel::rateOf(UsageNode &node) const
{
    if (!m_rates || std::exchange(node.rateTick, m_tick) == m_tick)
        return node.rate;
    if (node.isKey() || (node.isFolder() && m_report->request.hasNoFilterOrGrouping()))
        node.rate = m_rates->of(node.row->name, node.isFolder(), m_now);
    else if (m_report->request.hasNoFilterOrGrouping())
        node.rate = node.parent ? writeRateOfRemainderRow(node) : std::optional(m_total);
    return node.rate;
}

/// The rate of a "more keys" or "more folders" row: its parent's minus its siblings'. Unknown if both exist.
std::optional<WriteRate> UsageModel::writeRateOfRemainderRow(UsageNode &rest) const
{
    std::optional<WriteRate> left = rateOf(*rest.parent);
    for (const auto &sibling : rest.parent->children) {
        if (sibling.get() == &rest)
            continue;
        if (!left || sibling->isRemainderRow() || !rateOf(*sibling) || sibling->rate->uncertainWrites > 0)
            return std::nullopt;
        subtractRates(left->now, sibling->rate->now);
        subtractRates(left->hour, sibling->rate->hour);
        auto minute = left->history.rbegin();
        const std::vector<float> &part = sibling->rate->history;
        for (auto its = part.rbegin(); its != part.rend() && minute != left->history.rend(); ++its, ++minute)
            *minute -= *its;
    }
    return left;
}

void UsageModel::updateWriteRates(const QModelIndexList &onScreen, const QModelIndex &kept)
{
    if (!m_rates)
        return;
    ++m_tick;
    m_now = steadyNow();
    m_total = m_rates->total(m_now);
    QList<UsageNode *> parents;
    for (const QModelIndex &index : onScreen) {
        for (UsageNode *node = nodeAt(index).parent; node && !parents.contains(node); node = node->parent)
            parents += node;
    }
    const UsageNode *const keptNode = &nodeAt(kept);
    if (!m_isHeld)
        reorder(parents);
    updateUnlistedRows(keptNode);
}

void UsageModel::updateUnlistedRows(const UsageNode *kept)
{
    constexpr size_t maxLeaders = 20;
    constexpr qsizetype maxUnlisted = 60;
    std::vector<WriteRate> leaders = m_rates->topWriters(maxLeaders, m_now);
    const double seconds = std::min(60.0, double(m_rates->watchedFor(m_now)) / 1'000);
    std::erase_if(leaders, [&](const WriteRate &rate) { return !deservesRow(rate, m_total, seconds); });
    std::ranges::sort(leaders, {}, &WriteRate::name);

    for (qsizetype i = m_unlisted.size() - 1; i >= 0 && !m_isHeld; --i) {
        UsageNode &node = *m_unlisted[i];
        const bool leads = std::ranges::find(leaders, node.row->name, &WriteRate::name) != leaders.end();
        // Keep the row of a folder that had changes in the last hour, unless there are many such rows.
        const bool hasPast = node.isFolder() && m_unlisted.size() < maxUnlisted / 2 && rateOf(node) &&
                             node.rate->hour.writes + node.rate->hour.deletes > 0;
        if (leads || hasPast || &node == kept || !node.children.empty())
            continue;
        UsageNode &parent = *node.parent;
        beginRemoveRows(indexOf(parent), node.position, node.position);
        m_unlisted.removeAt(i);
        parent.children.erase(parent.children.begin() + node.position);
        renumberRows(parent);
        endRemoveRows();
    }
    for (const WriteRate &leader : leaders) {
        if (m_unlisted.size() < maxUnlisted)
            addRowMissingFromReport(leader.name, leader.isFolder, true);
    }
}

void UsageModel::addRowMissingFromReport(const QByteArray &name, bool isFolder, bool signalsIt)
{
    if (!m_report->request.hasNoFilterOrGrouping())
        return;
    UsageNode &parent = nearestNode(name, isFolder);
    if (parent.parent && parent.row->name == name && parent.isFolder() == isFolder)
        return;
    const auto &siblings = childrenOf(parent);
    if (isFolder &&
        std::ranges::any_of(siblings, [&](const auto &one) { return one->row->name.startsWith(name); }))
        return; // the folder gets no row, because something inside it already has one here
    auto node = std::make_unique<UsageNode>();
    node->unlisted = std::make_unique<UsageRow>(
        UsageRow{.kind = isFolder ? UsageRow::Kind::Folder : UsageRow::Kind::Key, .name = name});
    node->row = node->unlisted.get();
    node->parent = &parent;
    node->isFilled = true;
    const auto place = std::ranges::find_if(
        siblings, [&](const auto &one) { return m_isHeld ? one->isRemainderRow() : isBefore(*node, *one); });
    const auto position = int(place - siblings.begin());
    if (signalsIt)
        beginInsertRows(indexOf(parent), position, position);
    m_unlisted += node.get();
    parent.children.insert(place, std::move(node));
    renumberRows(parent);
    if (signalsIt)
        endInsertRows();
}

bool UsageModel::isBefore(UsageNode &one, UsageNode &other) const
{
    if (one.isRemainderRow() || other.isRemainderRow())
        return other.isRemainderRow() && one.row->kind < other.row->kind;
    if (!m_heldPositions.isEmpty()) {
        const int first = m_heldPositions.value(one.id(), INT_MAX);
        if (const int second = m_heldPositions.value(other.id(), INT_MAX); first != second)
            return first < second;
    }
    const bool ascends = m_sortOrder == Qt::AscendingOrder;
    const auto column = UsageColumn(std::max(m_sortColumn, 0));
    const auto compareNames = [&] { return compareNaturally(one.row->name, other.row->name); };
    if (m_sortColumn == int(UsageColumn::Name))
        return ascends ? compareNames() < 0 : compareNames() > 0;
    const auto number = [&](UsageNode &node) {
        return UsageCells::number(node.row->figures, column >= UsageColumn::Writes ? rateOf(node) : node.rate,
                                  column);
    };
    if (const double first = number(one), second = number(other); first != second)
        return ascends == (first < second);
    const qint64 size = one.row->figures.storedBytes();
    const qint64 otherSize = other.row->figures.storedBytes();
    return size != otherSize ? size > otherSize : compareNames() < 0;
}

void UsageModel::sortChildren(UsageNode &parent) const
{
    std::ranges::sort(parent.children, [this](const auto &a, const auto &b) { return isBefore(*a, *b); });
    renumberRows(parent);
}

void UsageModel::reorder(const QList<UsageNode *> &parents)
{
    QList<UsageNode *> unsorted = parents;
    unsorted.removeIf([this](const UsageNode *parent) {
        return std::ranges::is_sorted(parent->children,
                                      [this](const auto &a, const auto &b) { return isBefore(*a, *b); });
    });
    if (unsorted.isEmpty())
        return;
    emit layoutAboutToBeChanged({}, VerticalSortHint);
    for (UsageNode *parent : std::as_const(unsorted))
        sortChildren(*parent);
    const QModelIndexList before = persistentIndexList();
    QModelIndexList after;
    for (const QModelIndex &index : before)
        after += createIndex(nodeAt(index).position, index.column(), index.internalPointer());
    changePersistentIndexList(before, after);
    emit layoutChanged({}, VerticalSortHint);
}

void UsageModel::holdOrder(bool isHeld)
{
    m_isHeld = isHeld;
    if (!isHeld && !std::exchange(m_heldPositions, {}).isEmpty())
        reorder(instantiatedNodes());
}

void UsageModel::sort(int column, Qt::SortOrder order)
{
    m_sortColumn = column < usageColumnCount ? column : -1;
    m_sortOrder = order;
    m_heldPositions.clear();
    reorder(instantiatedNodes());
    emit headerDataChanged(Qt::Horizontal, 0, usageColumnCount - 1);
}

QModelIndex UsageModel::index(int row, int column, const QModelIndex &parent) const
{
    return hasIndex(row, column, parent)
               ? createIndex(row, column, nodeAt(parent).children[size_t(row)].get())
               : QModelIndex();
}

QModelIndex UsageModel::parent(const QModelIndex &index) const
{
    return index.isValid() ? indexOf(*nodeAt(index).parent) : QModelIndex();
}

int UsageModel::rowCount(const QModelIndex &parent) const
{
    return parent.column() > 0 ? 0 : int(childrenOf(nodeAt(parent)).size());
}

bool UsageModel::hasChildren(const QModelIndex &parent) const
{
    const UsageNode &node = nodeAt(parent);
    return parent.column() <= 0 && !(node.children.empty() && node.row->children.empty());
}

QVariant UsageModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    UsageNode &node = nodeAt(index);
    const auto column = UsageColumn(index.column());
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        return UsageCells::text(node, column >= UsageColumn::Writes ? rateOf(node) : node.rate, column);
    case Qt::ToolTipRole:
        return plainToolTip(UsageCells::details(node, rateOf(node), column, m_report->isExact));
    case Qt::AccessibleDescriptionRole:
        return UsageCells::details(node, rateOf(node), column, m_report->isExact);
    case Qt::TextAlignmentRole:
        return headerData(index.column(), Qt::Horizontal, role);
    default:
        return {};
    }
}

QVariant UsageModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || section < 0 || section >= usageColumnCount)
        return {};
    const auto column = UsageColumn(section);
    const bool isNumber = column != UsageColumn::Name && column != UsageColumn::Trend;
    switch (role) {
    case Qt::DisplayRole:
        return QString(UsageCells::title(column, m_report->request.grouping) +
                       (section == m_sortColumn ? sortArrow(m_sortOrder) : QString()) +
                       (column == UsageColumn::Name ? QStringLiteral(" ▾") : QString()));
    case Qt::ToolTipRole:
        return plainToolTip(UsageCells::explanation(column));
    case Qt::TextAlignmentRole:
        return isNumber ? numberAlignment : int(Qt::AlignLeft) | int(Qt::AlignVCenter);
    case Qt::InitialSortOrderRole:
        return int(column == UsageColumn::Name ? Qt::AscendingOrder : Qt::DescendingOrder);
    default:
        return {};
    }
}

} // namespace etcdscope
