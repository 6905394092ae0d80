// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/comparisonmodel.h"

#include "ui/text/keytext.h"
#include "ui/transfer/transfertext.h"

#include <QSet>
#include <QThreadPool>

#include <utility>

namespace etcdscope {

namespace {

static_assert(int(ComparedKey::Kind::OnlyInSource) == int(DifferenceModel::Kind::OnlyInSource) &&
              int(ComparedKey::Kind::OnlyInTarget) == int(DifferenceModel::Kind::OnlyInTarget) &&
              int(ComparedKey::Kind::Same) == int(DifferenceModel::Kind::Same));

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
        made.states.push_back({DifferenceModel::Kind(key.kind), key.change != nullptr,
                               startsChecked(key) && !unchecked.contains(key.name)});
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

ComparisonModel::ComparisonModel(QObject *parent)
    : DifferenceModel(parent)
{
}

ComparisonModel::~ComparisonModel()
{
    // Destroy the comparison on a worker, because freeing a large one takes long.
    QThreadPool::globalInstance()->start([former = std::move(m_result)] {});
}

void ComparisonModel::setComparison(CheckedComparison comparison)
{
    std::swap(m_result, comparison.result);
    m_pending = {std::vector<PendingInTarget::State>(comparison.states.size())};
    setItems(std::move(comparison.states));
    QThreadPool::globalInstance()->start([former = std::move(comparison.result)] {});
}

void ComparisonModel::setPending(PendingInTarget pending)
{
    const bool concernsReview = !pending.edits.isEmpty() || !m_pending.edits.isEmpty();
    m_pending = std::move(pending);
    updateStates(states());
    if (concernsReview)
        emit reviewItemsChanged();
}

PromotedValue ComparisonModel::valueForTarget(const ComparedKey &key) const
{
    return m_pending.edits.value(key.name, key.promoted);
}

void ComparisonModel::setDisplaySettings(const ComparisonLook &look)
{
    m_look = look;
    updateStates(states());
    emit reviewItemsChanged();
}

bool ComparisonModel::canCheck(size_t item) const
{
    return m_look.isTargetWritable && states()[item].hasChange &&
           m_pending.states[item] != PendingInTarget::State::Staged;
}

StagedChanges ComparisonModel::checkedChanges() const
{
    StagedChanges changes;
    for (size_t item = 0; item < states().size(); ++item) {
        if (isChosen(item))
            changes += keyOf(item).change;
    }
    return changes;
}

QString ComparisonModel::refusalText(const PromotionRefusal &refusal)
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

QString ComparisonModel::differenceText(const ComparedKey &key) const
{
    const KeyPair &pair = *key.pair;
    QStringList parts{valueChangeText({key.name, valueInTarget(key), valueAfterStaging(key, key.promoted),
                                       encodingOfPair(pair, m_look.formats)})};
    parts.removeAll(QString());
    if (pair.hasOtherExpiry) {
        const auto expiryOf = [&pair](const Entry *side) {
            return TransferText::expiry(side == &pair.source ? pair.seconds : pair.thereSeconds);
        };
        parts += QStringLiteral("%1 → %2").arg(expiryOf(key.target), expiryOf(key.source));
    }
    return parts.join(QStringLiteral(" · "));
}

ListCell ComparisonModel::changeOf(size_t item) const
{
    using enum PendingInTarget::State;
    const PendingInTarget::State state = m_pending.states[item];
    if (state == None)
        return comparedCell(item);
    const ComparedKey &key = keyOf(item);
    const QString pending = state == Staged   ? tr("staged")
                            : state == Edited ? tr("edited in %1").arg(m_look.target)
                                              : tr("another change is staged");
    if (!valueForTarget(key).refusal && (state == Staged || m_pending.edits.contains(key.name)))
        return {
            .text = pending, .tone = Tone::Changed, .glyph = state == Staged ? Glyph::Check : Glyph::Edit};
    ListCell cell = comparedCell(item);
    cell.text += QStringLiteral(" · ") + pending;
    return cell;
}

ListCell ComparisonModel::comparedCell(size_t item) const
{
    const ComparedKey &key = keyOf(item);
    if (const std::optional<PromotionRefusal> refusal = valueForTarget(key).refusal)
        return {.text = refusalText(*refusal), .tone = Tone::Warning, .glyph = Glyph::Warning};
    switch (key.kind) {
    case ComparedKey::Kind::Different:
        return {.text = differenceText(key), .tone = Tone::Muted};
    case ComparedKey::Kind::OnlyInSource:
        return {.text = tr("new"), .tone = Tone::Added, .glyph = Glyph::Add};
    case ComparedKey::Kind::OnlyInTarget:
        if (states()[item].isChecked)
            return {.text = tr("will be deleted"), .tone = Tone::Removed, .glyph = Glyph::Remove};
        return {
            .text =
                (canCheck(item) ? tr("only in %1; check to delete") : tr("only in %1")).arg(m_look.target),
            .tone = Tone::Muted};
    case ComparedKey::Kind::Same:
        break;
    }
    return {.text = key.pair ? tr("ignored") : tr("same"), .tone = Tone::Muted};
}

QString ComparisonModel::linkOf(size_t item) const
{
    const ComparedKey &key = keyOf(item);
    const bool canEdit = key.promoted.refusal && key.promoted.value && m_look.isTargetWritable;
    return canEdit ? tr("Edit for %1…").arg(m_look.target) : QString();
}

ReviewItem ComparisonModel::reviewItem(const RuledComparison &result, const ComparedKey &key) const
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

std::function<ReviewItem(size_t)> ComparisonModel::reviewItems() const
{
    return [this, result = m_result](size_t item) { return reviewItem(*result, result->keys()[item]); };
}

} // namespace etcdscope
