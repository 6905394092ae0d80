// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/differencemodel.h"

#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/transfer/pairlist.h"
#include "ui/values/linecache.h"
#include "ui/values/linetext.h"
#include "ui/widgets/headersort.h"
#include "ui/widgets/plaintext.h"

#include <QSet>
#include <QThreadPool>

#include <algorithm>
#include <numeric>
#include <utility>

namespace etcdscope {

namespace {

std::optional<QByteArray> valueInTarget(const ComparedKey &key)
{
    return key.target ? std::optional(key.target->value) : std::nullopt;
}

/// The value for the "after" side of the diff. If the ignore rules could not produce a value, this is the
/// source's value, so that the user can still see the difference.
std::optional<QByteArray> valueAfterStaging(const ComparedKey &key, const PromotedValue &promoted)
{
    return key.source ? std::optional(promoted.value.value_or(key.source->value)) : std::nullopt;
}

} // namespace

CheckedComparison CheckedComparison::of(const std::shared_ptr<const RuledComparison> &result,
                                        const CheckedComparison &former)
{
    const auto startsChecked = [](const ComparedKey &key) { return key.change && key.source; };
    QSet<QByteArray> unchecked;
    for (size_t i = 0; i < former.states.size(); ++i) {
        if (const ComparedKey &key = former.result->keys()[i];
            startsChecked(key) && !former.states[i].isChecked)
            unchecked.insert(key.name);
    }
    CheckedComparison made{result};
    for (const ComparedKey &key : result->keys())
        made.states.push_back(
            {key.kind, key.change != nullptr, startsChecked(key) && !unchecked.contains(key.name)});
    return made;
}

PendingInTarget PendingInTarget::of(const RuledComparison &result, const StagedChanges &stage,
                                    const QHash<QByteArray, QByteArray> &drafts)
{
    PendingInTarget made;
    for (const ComparedKey &key : result.keys()) {
        State &state = made.states.emplace_back(State::None);
        const QByteArray name = result.targetKey(key);
        const SharedChange staged = changeOf(stage, name);
        if (key.kind == ComparedKey::Kind::Same || (!staged && !drafts.contains(name)))
            continue;
        const bool isEdit = key.promoted.refusal && key.promoted.value &&
                            (!staged || staged->write.wanted == Write::Wanted::Value);
        const bool isOwnChange = staged && key.change &&
                                 staged->write.valueAfter() == key.change->write.valueAfter() &&
                                 staged->write.changesExpiry() == key.change->write.changesExpiry();
        state = !staged ? State::Edited : isEdit || isOwnChange ? State::Staged : State::OtherChange;
        if (!isEdit)
            continue;
        made.edits[key.name] = result.checkEdit(key, staged ? staged->write.value : drafts[name]);
        if (staged && made.edits[key.name].refusal)
            made.unfilled += name;
    }
    return made;
}

DifferenceModel::DifferenceModel(QObject *parent)
    : QAbstractTableModel(parent)
    , m_lines(new LineCache(this))
{
    connect(m_lines, &LineCache::lineDecoded, this, [this] {
        if (rowCount() > 0)
            emit dataChanged(index(0, ChangeColumn), index(rowCount() - 1, ChangeColumn));
    });
}

DifferenceModel::~DifferenceModel()
{
    // Destroy the comparison on a worker, because freeing a large one takes long.
    QThreadPool::globalInstance()->start([former = std::move(m_comparison)] {});
}

void DifferenceModel::setComparison(CheckedComparison comparison)
{
    beginResetModel();
    m_lines->clear();
    QThreadPool::globalInstance()->start([former = std::exchange(m_comparison, std::move(comparison))] {});
    m_pending = {std::vector<PendingInTarget::State>(m_comparison.states.size())};
    listRows();
    endResetModel();
}

void DifferenceModel::setPending(PendingInTarget pending)
{
    m_pending = std::move(pending);
    countChecks();
    if (rowCount() > 0)
        emit dataChanged(index(0, KeyColumn), index(rowCount() - 1, ChangeColumn));
    emit checksChanged();
}

PromotedValue DifferenceModel::valueForTarget(const ComparedKey &key) const
{
    return m_pending.edits.value(key.name, key.promoted);
}

void DifferenceModel::setDisplaySettings(const ComparisonLook &look)
{
    m_look = look;
    countChecks();
    if (rowCount() > 0)
        emit dataChanged(index(0, KeyColumn), index(rowCount() - 1, ChangeColumn));
}

void DifferenceModel::setShownKinds(const Kinds &kinds)
{
    beginResetModel();
    m_kinds = kinds;
    listRows();
    endResetModel();
}

void DifferenceModel::sort(int column, Qt::SortOrder order)
{
    beginResetModel();
    m_sortColumn = std::max<int>(column, KeyColumn);
    m_order = order;
    listRows();
    endResetModel();
}

void DifferenceModel::listRows()
{
    m_shown.clear();
    std::array<std::vector<size_t>, ComparedKey::kindCount> groups;
    size_t place = 0;
    for (const CheckedComparison::State &state : m_comparison.states) {
        if (m_kinds[size_t(state.kind)])
            groups[m_sortColumn == ChangeColumn ? size_t(state.kind) : 0].push_back(place);
        ++place;
    }
    for (const std::vector<size_t> &group : groups)
        m_shown.insert(m_shown.end(), group.begin(), group.end());
    if (m_order == Qt::DescendingOrder)
        std::ranges::reverse(m_shown);
    countChecks();
}

int DifferenceModel::rowOfKeyIndex(size_t place) const
{
    const auto found = std::find(m_shown.begin(), m_shown.end(), place);
    return found == m_shown.end() ? -1 : int(found - m_shown.begin());
}

void DifferenceModel::toggleChecks(const std::vector<int> &rows)
{
    const bool checks = std::ranges::any_of(rows, [this](int row) {
        return canStage(keyIndexOfRow(row)) && !m_comparison.states[keyIndexOfRow(row)].isChecked;
    });
    for (const int row : rows) {
        if (const size_t place = keyIndexOfRow(row); canStage(place))
            m_comparison.states[place].isChecked = checks;
    }
    countChecks();
    if (!rows.empty())
        emit dataChanged(index(rows.front(), KeyColumn), index(rows.back(), ChangeColumn));
    emit checksChanged();
}

void DifferenceModel::toggleAllChecks()
{
    std::vector<int> rows(m_shown.size());
    std::iota(rows.begin(), rows.end(), 0);
    toggleChecks(rows);
}

void DifferenceModel::countChecks()
{
    m_tally = {};
    for (const size_t place : m_shown) {
        if (!canStage(place))
            continue;
        ++m_tally.stageable;
        m_tally.checked += m_comparison.states[place].isChecked;
    }
}

StagedChanges DifferenceModel::checkedChanges() const
{
    StagedChanges changes;
    for (const size_t place : m_shown) {
        if (canStage(place) && m_comparison.states[place].isChecked)
            changes += m_comparison.result->keys()[place].change;
    }
    return changes;
}

QString DifferenceModel::refusalText(const PromotionRefusal &refusal)
{
    using enum PromotionRefusal::Cause;
    const QString detail = shortName(refusal.detail);
    switch (refusal.cause) {
    case NeedsValue:
        return detail.isEmpty() ? tr("Needs a value") : tr("Needs a value (%1)").arg(detail);
    case CannotKeep:
        return detail.isEmpty() ? tr("Would lose a secret")
                                : tr("Would lose an ignored value (%1)").arg(detail);
    case AmbiguousWord:
        return tr("Unclear whether to replace “%1”").arg(detail);
    case Unreadable:
        return tr("Cannot be parsed; turn off the ignore rules to stage it");
    case UnknownName:
        return tr("May exist under its paired name; compare the whole prefix or turn off the ignore rules");
    case Unverified:
        return tr("Its ignored values cannot be kept; turn off the ignore rules to stage it");
    case HasIgnoredParts:
        return tr("Has ignored values; turn off the ignore rules to delete it");
    case MayBeLost:
        return tr("Not deleted, because the salvaged data may have lost it");
    case Unfit:
        return tr("Only one side can store this name or value");
    case LeaseEnded:
        return tr("Its lease has ended or is unknown");
    }
    return {};
}

QString DifferenceModel::differenceText(const ComparedKey &key) const
{
    const KeyPair &pair = *key.pair;
    const LineCache::Row row{key.name, valueInTarget(key), valueAfterStaging(key, key.promoted),
                             encodingOfPair(pair, m_look.formats)};
    QStringList parts;
    if (row.before != row.after)
        parts += LineText::change(m_lines->line(row));
    if (pair.hasOtherExpiry) {
        const auto expiryOf = [&pair](const Entry *side) {
            return PairList::expiryText(side == &pair.source ? pair.seconds : pair.thereSeconds);
        };
        parts += QStringLiteral("%1 → %2").arg(expiryOf(key.target), expiryOf(key.source));
    }
    return parts.join(QStringLiteral(" · "));
}

ListCell DifferenceModel::changeCell(int row) const
{
    using enum PendingInTarget::State;
    const PendingInTarget::State state = m_pending.states[keyIndexOfRow(row)];
    if (state == None)
        return comparedCell(row);
    const ComparedKey &key = keyAt(row);
    const QString pending = state == Staged   ? tr("staged")
                            : state == Edited ? tr("edited in %1").arg(m_look.target)
                                              : tr("another change is staged");
    if (!valueForTarget(key).refusal && (state == Staged || m_pending.edits.contains(key.name)))
        return {
            .text = pending, .tone = Tone::Changed, .glyph = state == Staged ? Glyph::Check : Glyph::Edit};
    ListCell cell = comparedCell(row);
    cell.text += QStringLiteral(" · ") + pending;
    return cell;
}

ListCell DifferenceModel::comparedCell(int row) const
{
    const ComparedKey &key = keyAt(row);
    if (const std::optional<PromotionRefusal> refusal = valueForTarget(key).refusal)
        return {.text = refusalText(*refusal), .tone = Tone::Warning, .glyph = Glyph::Warning};
    switch (key.kind) {
    case ComparedKey::Kind::Different:
        return {.text = differenceText(key), .tone = Tone::Muted};
    case ComparedKey::Kind::OnlyInSource:
        return {.text = tr("new"), .tone = Tone::Added, .glyph = Glyph::Add};
    case ComparedKey::Kind::OnlyInTarget:
        if (m_comparison.states[keyIndexOfRow(row)].isChecked)
            return {.text = tr("will be deleted"), .tone = Tone::Removed, .glyph = Glyph::Remove};
        return {.text = (canStage(keyIndexOfRow(row)) ? tr("only in %1; check to delete") : tr("only in %1"))
                            .arg(m_look.target),
                .tone = Tone::Muted};
    case ComparedKey::Kind::Same:
        break;
    }
    return {.text = key.pair ? tr("ignored") : tr("same"), .tone = Tone::Muted};
}

QString DifferenceModel::editLinkText(const ComparedKey &key) const
{
    const bool canEdit = key.promoted.refusal && key.promoted.value && m_look.isTargetWritable;
    return canEdit ? tr("Edit for %1…").arg(m_look.target) : QString();
}

ReviewItem DifferenceModel::reviewItem(const RuledComparison &result, const ComparedKey &key) const
{
    const PromotedValue promoted = valueForTarget(key);
    ReviewItem item{.key = result.targetKey(key),
                    .before = valueInTarget(key),
                    .after = valueAfterStaging(key, promoted),
                    .encoding = encodingOfPair(*key.pair, m_look.formats)};
    if (promoted.refusal)
        item.alert = refusalText(*promoted.refusal);
    else if (key.pair->there && item.before == item.after)
        item.note = differenceText(key);
    for (const PromotionNote &note : promoted.notes) {
        const QString inSource = shortName(note.inSource);
        const QString text = !note.targetWord.isEmpty()
                                 ? QStringLiteral("%1 → %2").arg(inSource, shortName(note.targetWord))
                             : inSource.isEmpty() ? tr("kept")
                                                  : tr("kept (%1 has %2)").arg(m_look.source, inSource);
        if (QString &line = item.lineNotes[note.line]; !line.contains(text))
            line += line.isEmpty() ? text : QString(QStringLiteral(", ") + text);
    }
    return item;
}

int DifferenceModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_shown.size());
}

int DifferenceModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : 2;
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
    const QString title = section == KeyColumn ? tr("Key") : tr("Change");
    return isSorted ? QString(title + sortArrow(m_order)) : title;
}

QVariant DifferenceModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const ComparedKey &key = keyAt(index.row());
    const size_t place = keyIndexOfRow(index.row());
    const bool isKey = index.column() == KeyColumn;
    const auto text = [&] { return isKey ? shortName(key.name) : changeCell(index.row()).text; };
    switch (role) {
    case Qt::DisplayRole:
    case Qt::AccessibleTextRole:
        return text();
    case Qt::ToolTipRole:
        return plainToolTip(text());
    case Qt::AccessibleDescriptionRole:
        return editLinkText(key);
    case Qt::CheckStateRole:
        if (!isKey)
            return {};
        return int(canStage(place) && m_comparison.states[place].isChecked ? Qt::Checked : Qt::Unchecked);
    default:
        return {};
    }
}

Qt::ItemFlags DifferenceModel::flags(const QModelIndex &index) const
{
    const bool isCheckable = index.column() == KeyColumn && canStage(keyIndexOfRow(index.row()));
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
