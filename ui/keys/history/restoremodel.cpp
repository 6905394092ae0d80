// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/restoremodel.h"

#include "core/values/preferences/preferences.h"
#include "ui/text/format.h"
#include "ui/text/storetext.h"
#include "ui/workspace/clocktext.h"

#include <QStringList>

#include <utility>

namespace etcdscope {

namespace {

std::optional<QByteArray> valueOfSide(const std::optional<Entry> &entry)
{
    return entry ? std::optional(entry->value) : std::nullopt;
}

DifferenceModel::Kind differenceKindOf(const PastChange &change)
{
    using enum DifferenceModel::Kind;
    if (change.kind == PastChange::Kind::Changed)
        return Different;
    return change.kind == PastChange::Kind::Deleted ? OnlyInSource : OnlyInTarget;
}

} // namespace

RestoreModel::RestoreModel(const Preferences &preferences, const RevisionClock &clock, QObject *parent)
    : DifferenceModel(parent, tr("Last Write"))
    , m_preferences(preferences)
    , m_clock(clock)
{
}

Encoding RestoreModel::encodingOf(const QByteArray &key) const
{
    return m_preferences.rules().ruleOf(key).encoding;
}

void RestoreModel::setChanges(const QList<PastChange> &changes, const QByteArray &folder)
{
    for (size_t item = 0; item < states().size(); ++item) {
        const PastChange &change = m_changes.at(qsizetype(item));
        if (states()[item].isChecked)
            m_unchecked.remove(change.key);
        else if (change.rollback && change.then)
            m_unchecked.insert(change.key);
    }
    m_changes = changes;
    m_folder = folder;
    std::vector<State> fresh;
    for (const PastChange &change : changes)
        fresh.push_back({.kind = differenceKindOf(change),
                         .hasChange = change.rollback != nullptr,
                         .isChecked = change.rollback && change.then && !m_unchecked.contains(change.key),
                         .isRisky = change.kind == PastChange::Kind::MaybeCreated,
                         .isHidden = isFilteredOut(fresh.size())});
    setItems(std::move(fresh));
}

bool RestoreModel::isFilteredOut(size_t item) const
{
    return (m_changes[qsizetype(item)].isLeased && !m_showsLeased) || !m_matches(item);
}

void RestoreModel::setFilter(std::function<bool(size_t)> matches, bool showsLeased)
{
    m_matches = std::move(matches);
    m_showsLeased = showsLeased;
    std::vector<State> filtered = states();
    for (size_t item = 0; item < filtered.size(); ++item)
        filtered[item].isHidden = isFilteredOut(item);
    updateStates(std::move(filtered));
}

qint64 RestoreModel::countOf(PastChange::Kind kind) const
{
    qint64 count = 0;
    for (size_t item = 0; item < states().size(); ++item)
        count += !states()[item].isHidden && m_changes[qsizetype(item)].kind == kind ? 1 : 0;
    return count;
}

int RestoreModel::rowOfKey(const QByteArray &key) const
{
    return etcdscope::changeOf(m_changes, key) ? rowOfItem(size_t(placeOf(m_changes, key))) : -1;
}

QList<PastChange> RestoreModel::shownChanges() const
{
    if (rowCount() == m_changes.size())
        return m_changes;
    QList<PastChange> shown;
    for (size_t item = 0; item < states().size(); ++item) {
        if (isShown(item))
            shown += m_changes[qsizetype(item)];
    }
    return shown;
}

QList<PastChange> RestoreModel::checkedChanges() const
{
    QList<PastChange> chosen;
    for (size_t item = 0; item < states().size(); ++item) {
        if (isChosen(item))
            chosen += m_changes[qsizetype(item)];
    }
    return chosen;
}

QString RestoreModel::markOf(const PastChange &change)
{
    switch (change.kind) {
    case PastChange::Kind::Created:
        return tr("+ created");
    case PastChange::Kind::Changed:
        return change.then ? tr("~ changed") : tr("~ written, old value unknown");
    case PastChange::Kind::Deleted:
        return change.then ? tr("− deleted") : tr("− deleted, old value unknown");
    case PastChange::Kind::MaybeCreated:
        return tr("? may have existed before");
    }
    return {};
}

QByteArray RestoreModel::nameOf(size_t item) const
{
    const QByteArray &key = m_changes[qsizetype(item)].key;
    return key.size() > m_folder.size() ? key.sliced(m_folder.size()) : key;
}

QString RestoreModel::leaseChangeText(const PastChange &change)
{
    if (!change.then || change.then->lease == (change.now ? change.now->lease : KeyLease()))
        return {};
    const auto nameOfLease = [](const Entry &side) {
        const qint64 lease = side.lease.stored();
        return lease != 0 ? tr("lease …%1").arg(leaseText(lease).right(5)) : tr("no lease");
    };
    return change.now ? QStringLiteral("%1 → %2").arg(nameOfLease(*change.then), nameOfLease(*change.now))
                      : nameOfLease(*change.then);
}

ListCell RestoreModel::changeOf(size_t item) const
{
    const PastChange &change = m_changes[qsizetype(item)];
    QStringList parts{change.then && change.now ? valueChangeText({change.key, change.then->value,
                                                                   change.now->value, encodingOf(change.key)})
                                                : markOf(change),
                      leaseChangeText(change)};
    if (!change.then && states()[item].isChecked)
        parts += tr("will be deleted");
    parts.removeAll(QString());
    const Tone tone = change.kind == PastChange::Kind::Created ? Tone::Added : Tone::Muted;
    return {.text = parts.join(QStringLiteral(" · ")),
            .tone = change.kind == PastChange::Kind::Deleted ? Tone::Removed : tone};
}

std::function<ReviewItem(size_t)> RestoreModel::reviewItems() const
{
    return [this, changes = m_changes](size_t item) {
        const PastChange &change = changes[qsizetype(item)];
        ReviewItem made{.key = change.key,
                        .before = valueOfSide(change.isOldValueKnown() ? change.then : change.now),
                        .after = valueOfSide(change.now),
                        .isBeforeKnown = change.kind != PastChange::Kind::MaybeCreated,
                        .note = leaseChangeText(change),
                        .encoding = encodingOf(change.key)};
        if (change.isOldValueKnown() && !change.rollback)
            made.alert = tr("A lock key cannot be restored.");
        else if (!change.then && !change.now)
            made.alert = tr("Its value was lost in a compaction.");
        else if (!change.isOldValueKnown())
            made.alert = tr("Its earlier state is unknown, so there is no diff.");
        return made;
    };
}

qint64 RestoreModel::revisionOf(size_t item) const
{
    const PastChange &change = m_changes[qsizetype(item)];
    return change.now ? change.now->modRevision : 0;
}

QString RestoreModel::timeTextOf(size_t item) const
{
    const qint64 revision = revisionOf(item);
    return revision > 0 ? withRevisionTime(formatNumber(revision), &m_clock, revision) : QStringLiteral("–");
}

} // namespace etcdscope
