// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/namespace/planmodel.h"

#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/kubernetes/remarktext.h"
#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QMap>
#include <QStringList>

#include <algorithm>
#include <utility>

namespace etcdscope {

// An index's internal id is 0 for a top-level row. For an object, it is the row number of its kind plus 1.

PlanModel::PlanModel(QObject *parent)
    : QAbstractItemModel(parent)
{
}

void PlanModel::setPlan(SharedPlan plan, const QBitArray &existing, const QString &cluster, bool isCompared)
{
    beginResetModel();
    m_plan = std::move(plan);
    m_cluster = cluster;
    m_isCompared = isCompared;
    m_rows.clear();
    m_ticked = QBitArray(m_plan ? qsizetype(m_plan->objects.size()) : 0);
    m_existing = existing;
    m_existing.resize(m_ticked.size());
    if (m_plan && std::exchange(m_name, m_plan->name) != m_plan->name)
        m_choices.clear();
    addKinds();
    endResetModel();
    emit tickedChanged();
}

void PlanModel::addKinds()
{
    std::vector<TopRow> needed{{tr("To restore"), {.text = tr("in apply order")}}};
    std::vector<TopRow> others{{tr("Not needed"), {.text = tr("Events and objects owned by controllers")}}};
    const QBitArray preselected = m_plan ? m_plan->preselectedObjects(m_isCompared) : QBitArray();
    QHash<QByteArray, int> namesakes;
    for (qsizetype first = 0, end = 0; first < m_ticked.size(); first = end) {
        const PlannedObject &kind = object(first);
        const bool needsGroup = namesakes[kind.kind]++ > 0 && !kind.group.isEmpty();
        TopRow row{shortName(needsGroup ? QByteArray(kind.kind + '.' + kind.group) : kind.kind)};
        const Choices choices = m_choices.value({kind.kind, kind.group});
        bool isNeeded = false;
        for (; end < m_ticked.size() && object(end).kind == kind.kind && object(end).group == kind.group;
             ++end) {
            const bool usual = choices.ofAll.value_or(preselected.testBit(end) && !m_existing.testBit(end));
            m_ticked.setBit(end, canRestore(end) && choices.byKey.value(object(end).key, usual));
            isNeeded |= preselected.testBit(end) || object(end).advice != PlannedObject::Advice::NotNeeded;
            row.possible += canRestore(end) ? 1 : 0;
            row.ticked += m_ticked.testBit(end) ? 1 : 0;
        }
        row.objects = {first, end - first};
        row.remark = remarkOf(row.objects);
        (isNeeded ? needed : others).push_back(row);
    }
    for (const std::vector<TopRow> *const section : {&needed, &others}) {
        if (section->size() > 1)
            m_rows.insert(m_rows.end(), section->begin(), section->end());
    }
}

bool PlanModel::canRestore(qsizetype index) const
{
    return object(index).advice != PlannedObject::Advice::Impossible;
}

ListCell PlanModel::remarkOf(qsizetype index) const
{
    const PlannedObject &one = object(index);
    if (m_existing.testBit(index))
        return {.text = tr("Still in %1").arg(m_cluster), .tone = Tone::Muted};
    if (one.isDefinition() && one.advice == PlannedObject::Advice::Restore && !m_isCompared)
        return {.text = tr("Select only if missing from the cluster"),
                .toolTip = tr("An older CRD can remove fields from objects in every namespace."),
                .tone = Tone::Warning,
                .glyph = Glyph::Warning};
    if (!needsAttention(one))
        return {.text = remarkText(one), .tone = Tone::Muted};
    return {.text = remarkText(one),
            .toolTip = remarkAdvice(one),
            .tone = Tone::Warning,
            .glyph = Glyph::Warning};
}

/// The text in the Notes column for a Kubernetes kind: all warnings of its objects, the worst first, or else
/// their most important remark.
ListCell PlanModel::remarkOf(PlanRange kind) const
{
    enum Weight { Nothing, Remark, Existing, Attention, Impossible, EmptyVolume };
    // Caches needsAttention(), which builds sentences and is too slow to call for each object.
    QMap<PlannedObject::Remark, bool> warnings;
    const auto warns = [&warnings](const PlannedObject &one) {
        if (!one.manifest.lost.isEmpty())
            return true;
        const auto known = warnings.constFind(one.remark);
        return known != warnings.cend() ? *known : *warnings.insert(one.remark, needsAttention(one));
    };
    const auto weightOf = [this, &warns](qsizetype i) {
        const PlannedObject &one = object(i);
        if (m_existing.testBit(i))
            return Existing;
        if (!canRestore(i))
            return Impossible;
        if (one.remark == PlannedObject::Remark::ClaimOnly)
            return EmptyVolume;
        if (warns(one) || (one.isDefinition() && remarkOf(i).glyph))
            return Attention;
        return one.remark != PlannedObject::Remark::None ? Remark : Nothing;
    };
    struct Group
    {
        Weight weight;
        qsizetype first;
        qsizetype count;
    };
    std::vector<Group> groups;
    for (qsizetype i = kind.first; i < kind.first + kind.count; ++i) {
        const Weight weight = weightOf(i);
        const auto alike = std::ranges::find_if(groups, [&](const Group &group) {
            return group.weight == weight &&
                   (weight == Existing || object(group.first).remark == object(i).remark);
        });
        if (alike != groups.end())
            ++alike->count;
        else if (weight != Nothing)
            groups.push_back({weight, i, 1});
    }
    if (groups.empty())
        return {};
    std::ranges::sort(groups, {}, [](const Group &group) { return std::pair(-group.weight, group.first); });
    QStringList texts;
    for (const auto &[weight, first, count] : groups) {
        if (weight < Attention && !texts.isEmpty())
            break;
        const PlannedObject &one = object(first);
        const bool isAboutCluster = weight == Existing || (weight == Attention && one.isDefinition());
        const QString shared = count > 1 && !isAboutCluster ? sharedRemarkText(one) : QString();
        const QString text = shared.isEmpty() ? remarkOf(first).text : shared;
        const bool namesObject = weight == Remark && one.remark == PlannedObject::Remark::MadeByKubernetes;
        texts += count < kind.count && !namesObject
                     ? tr("%1 (%2 of %3)").arg(text, formatNumber(count), formatNumber(kind.count))
                     : text;
    }
    ListCell remark = remarkOf(groups.front().first);
    remark.text = texts.join(QStringLiteral(" · "));
    if (texts.size() > 1)
        remark.toolTip = texts.join(u'\n');
    return remark;
}

bool PlanModel::isHeading(const QModelIndex &index) const
{
    return index.isValid() && objectsAt(index).count == 0;
}

PlanRange PlanModel::objectsAt(const QModelIndex &index) const
{
    if (!index.isValid())
        return {};
    if (index.internalId() == 0)
        return m_rows[size_t(index.row())].objects;
    return {m_rows[index.internalId() - 1].objects.first + index.row(), 1};
}

QModelIndex PlanModel::indexOf(const QByteArray &key) const
{
    for (size_t row = 0; row < m_rows.size(); ++row) {
        const PlanRange kind = m_rows[row].objects;
        for (qsizetype i = 0; i < kind.count; ++i) {
            if (object(kind.first + i).key == key)
                return createIndex(int(i), NameColumn, row + 1);
        }
    }
    return {};
}

ListCell PlanModel::cell(const QModelIndex &index) const
{
    if (index.internalId() != 0) {
        const qsizetype at = objectsAt(index).first;
        return index.column() == NameColumn ? ListCell{.text = shortName(object(at).name), .isFixed = true}
               : index.column() == RemarkColumn ? remarkOf(at)
                                                : ListCell();
    }
    const TopRow &row = m_rows[size_t(index.row())];
    if (index.column() != CountColumn)
        return index.column() == NameColumn ? ListCell{.text = row.title} : row.remark;
    if (row.objects.count == 0)
        return {};
    const QString all = formatNumber(row.objects.count);
    if (row.ticked == 0)
        return {.text = all, .tone = Tone::Muted};
    return {.text =
                row.ticked == row.objects.count ? all : tr("%1 of %2").arg(formatNumber(row.ticked), all)};
}

QModelIndex PlanModel::index(int row, int column, const QModelIndex &parent) const
{
    return hasIndex(row, column, parent) ? createIndex(row, column, quintptr(parent.row()) + 1)
                                         : QModelIndex();
}

QModelIndex PlanModel::parent(const QModelIndex &child) const
{
    return child.internalId() == 0 ? QModelIndex()
                                   : createIndex(int(child.internalId()) - 1, NameColumn, quintptr(0));
}

int PlanModel::rowCount(const QModelIndex &parent) const
{
    if (!parent.isValid())
        return int(m_rows.size());
    return parent.internalId() == 0 && parent.column() == NameColumn ? int(objectsAt(parent).count) : 0;
}

Qt::ItemFlags PlanModel::flags(const QModelIndex &index) const
{
    if (!index.isValid() || isHeading(index))
        return Qt::NoItemFlags;
    const bool isObject = index.internalId() != 0;
    Qt::ItemFlags flags = Qt::ItemIsEnabled | Qt::ItemIsSelectable;
    flags.setFlag(Qt::ItemNeverHasChildren, isObject);
    flags.setFlag(Qt::ItemIsUserCheckable,
                  index.column() == NameColumn && (isObject ? canRestore(objectsAt(index).first)
                                                            : m_rows[size_t(index.row())].possible > 0));
    return flags;
}

QVariant PlanModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const PlanRange objects = objectsAt(index);
    if (role == Qt::CheckStateRole && index.column() == NameColumn && objects.count > 0) {
        const qsizetype ticked = index.internalId() == 0 ? m_rows[size_t(index.row())].ticked
                                                         : qsizetype(m_ticked.testBit(objects.first));
        return int(ticked == 0               ? Qt::Unchecked
                   : ticked == objects.count ? Qt::Checked
                                             : Qt::PartiallyChecked);
    }
    if (role == Qt::DisplayRole || role == Qt::AccessibleTextRole)
        return cell(index).text;
    if (role == Qt::ToolTipRole) {
        const ListCell shown = cell(index);
        return shown.text.isEmpty() ? QString()
                                    : plainToolTip(shown.toolTip.isEmpty() ? shown.text : shown.toolTip);
    }
    if (role == Qt::FontRole && index.column() == NameColumn && index.internalId() != 0)
        return monospaceFont();
    return role == Qt::TextAlignmentRole && index.column() == CountColumn ? numberAlignment : QVariant();
}

QVariant PlanModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && role == Qt::DisplayRole)
        return QStringList{tr("Kind"), tr("Objects"), tr("Notes")}.value(section);
    return role == Qt::TextAlignmentRole && section == CountColumn ? numberAlignment : QVariant();
}

bool PlanModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::CheckStateRole || !(flags(index) & Qt::ItemIsUserCheckable))
        return false;
    const QModelIndex kind = index.internalId() == 0 ? index : index.parent();
    TopRow &row = m_rows[size_t(kind.row())];
    const bool ticks = value.toInt() != Qt::Unchecked && (index != kind || row.ticked < row.possible);
    const PlanRange objects = objectsAt(index);
    const PlannedObject &one = object(objects.first);
    Choices &choices = m_choices[{one.kind, one.group}];
    if (index == kind)
        choices = {.ofAll = ticks};
    else
        choices.byKey.insert(one.key, ticks);
    for (qsizetype i = objects.first; i < objects.first + objects.count; ++i) {
        if (!canRestore(i) || m_ticked.testBit(i) == ticks)
            continue;
        m_ticked.setBit(i, ticks);
        row.ticked += ticks ? 1 : -1;
    }
    const auto first = int(objects.first - row.objects.first);
    emit dataChanged(this->index(first, NameColumn, kind),
                     this->index(first + int(objects.count) - 1, NameColumn, kind), {Qt::CheckStateRole});
    emit dataChanged(kind, kind, {Qt::CheckStateRole});
    emit dataChanged(kind.siblingAtColumn(CountColumn), kind.siblingAtColumn(CountColumn));
    emit tickedChanged();
    return true;
}

} // namespace etcdscope
