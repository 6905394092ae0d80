// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/stage/stage.h"

#include <QThreadPool>

#include <set>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype mostStageSteps = 20;

StagedChanges withEdits(const StagedChanges &changes, const std::map<QByteArray, SharedChange> &edits)
{
    StagedChanges result;
    result.reserve(changes.size() + qsizetype(edits.size()));
    auto next = changes.begin();
    for (const auto &[key, edit] : edits) {
        for (; next != changes.end() && (*next)->write.key <= key; ++next) {
            if ((*next)->write.key != key)
                result.append(*next);
        }
        if (edit)
            result.append(edit);
    }
    std::copy(next, changes.end(), std::back_inserter(result));
    return result;
}

Write mergedWrite(const Write &staged, Write write)
{
    if (staged.wanted == Write::Wanted::Gone || write.wanted == Write::Wanted::Gone)
        return write;
    const Write &expiry = write.changesExpiry() ? write : staged;
    Write merged = write.wanted == Write::Wanted::Unchanged ? staged : write;
    merged.isTyped |= staged.isTyped && !merged.isVerbatim; // an edited cell builds on the typed text
    merged.lease = expiry.lease;
    merged.timeToLive = expiry.timeToLive;
    merged.partner = merged.expected ? QByteArray() : staged.partner;
    return merged;
}

bool isIdle(const Write &write)
{
    if (!write.expected && write.wanted == Write::Wanted::Gone) // of a new key that is only staged
        return write.guard != Write::Guard::Nothing;
    return write.expected && write.valueAfter() == write.expected->value && !write.changesExpiry();
}

/// Whether the change comes from a revert, a restore or an undo, and is no half of a renaming.
bool isPlainRollback(const StagedChange &change, Write::Wanted wanted)
{
    return change.write.wanted == wanted && change.write.partner.isEmpty() &&
           (change.write.isVerbatim || change.undoes != 0);
}

/// Returns the keys of all rows and index changes that are tied to a change for which `test` is true. Two
/// rows are tied if one takes over an index key of the other.
std::set<QByteArray> tiedKeys(const StagedChanges &changes,
                              const std::function<bool(const StagedChange &)> &test)
{
    std::multimap<QByteArray, QByteArray> ties;
    for (const SharedChange &change : changes) {
        for (const QByteArray &row : change->indexedRows) {
            ties.emplace(row, change->write.key);
            ties.emplace(change->write.key, row);
        }
    }
    QByteArrayList waiting;
    for (const SharedChange &change : changes) {
        if (ties.contains(change->write.key) && test(*change))
            waiting += change->write.key;
    }
    std::set<QByteArray> tied;
    while (!waiting.isEmpty()) {
        const auto [key, isNew] = tied.insert(waiting.takeLast());
        for (auto [tie, end] = ties.equal_range(*key); isNew && tie != end; ++tie)
            waiting += tie->second;
    }
    return tied;
}

} // namespace

bool Stage::hasBelow(const QByteArray &prefix) const
{
    const qsizetype place = placeOf(m_changes, prefix);
    return place < m_changes.size() && m_changes[place]->write.key.startsWith(prefix);
}

bool Stage::isInConflict(const StagedChange &change) const
{
    const SharedChange other = find(change.write.partner);
    return change.isOvertaken || (other && other->isOvertaken);
}

Denial Stage::denialOf(const StagedChange &change, const std::optional<KeyRanges> &writable) const
{
    const SharedChange other = find(change.write.partner);
    if (writable &&
        !(writable->contains(change.write.key) && (!other || writable->contains(other->write.key))))
        return Denial::Key;
    return change.denial == Denial::None && other ? other->denial : change.denial;
}

/// `half` is about to be replaced. The other half of its renaming becomes a change of its own.
void Stage::unlink(const StagedChange &half, Edits &edits) const
{
    if (const SharedChange other = find(half.write.partner)) {
        StagedChange alone = *other;
        alone.write.partner.clear();
        edits.try_emplace(half.write.partner, sharedChange(alone));
    }
}

qint64 Stage::put(const std::vector<Write> &writes, const std::map<QByteArray, QByteArrayList> &indexedRows)
{
    Edits edits;
    qint64 leftOut = 0;
    for (const Write &write : writes) {
        const SharedChange staged = find(write.key);
        if (staged && write.wanted != Write::Wanted::Value &&
            (staged->isNewName() ||
             (staged->write.wanted == Write::Wanted::Gone && write.wanted != Write::Wanted::Gone))) {
            ++leftOut;
            continue;
        }
        const Write merged = staged ? mergedWrite(staged->write, write) : write;
        if (staged && merged.partner.isEmpty())
            unlink(*staged, edits);
        StagedChange change{.write = merged, .indexedRows = staged ? staged->indexedRows : QByteArrayList()};
        if (const auto rows = indexedRows.find(write.key); rows != indexedRows.end())
            change.indexedRows += rows->second;
        const bool mayBeWritten = (staged && staged->isUnsure) || changeOf(m_beingWritten, write.key);
        edits[write.key] = isIdle(merged) && !mayBeWritten ? nullptr : sharedChange(std::move(change));
    }
    step(withEdits(m_changes, edits));
    return leftOut;
}

/// Returns false if a staged change is in the way of `change`, which is one of `added`.
bool Stage::takeOver(const SharedChange &change, const StagedChanges &added, Edits &edits) const
{
    const Write &write = change->write;
    const SharedChange staged = find(write.key);
    const bool replacesEdit = staged && change->undoes == 0 && write.wanted == Write::Wanted::Gone &&
                              staged->write.expected && staged->write.wanted != Write::Wanted::Gone;
    if ((staged && !replacesEdit) || find(write.partner))
        return false;
    edits.insert_or_assign(edits.end(), write.key, change);
    const SharedChange newName = changeOf(added, write.partner);
    if (!newName)
        return true;
    edits[write.partner] = newName;
    if (staged) {
        Write from = write;
        Write to = newName->write;
        from.expected = staged->write.expected;
        to.value = *staged->write.valueAfter();
        to.isVerbatim = staged->write.isVerbatim;
        to.isTyped = staged->write.isTyped;
        to.isTypedInForm = staged->write.isTypedInForm;
        to.lease = staged->write.changesExpiry() ? staged->write.lease : to.lease;
        to.timeToLive = staged->write.timeToLive;
        edits[from.key] = sharedChange({from});
        edits[to.key] = sharedChange({to});
    }
    return true;
}

qint64 Stage::add(const StagedChanges &changes)
{
    if (m_changes.isEmpty()) {
        step(changes);
        return 0;
    }
    Edits edits;
    qint64 leftOut = 0;
    for (const SharedChange &change : changes)
        leftOut += change->isNewName() || takeOver(change, changes, edits) ? 0 : 1;
    step(withEdits(m_changes, edits));
    return leftOut;
}

qint64 Stage::restore(const StagedChanges &changes)
{
    const qint64 leftOut = add(changes);
    m_steps.clear();
    m_undone.clear();
    emit changed();
    return leftOut;
}

/// Returns the values that a revert or an undo cannot write back, of the changes for which `test` is true.
QSet<QByteArray> Stage::blockedValues(const std::function<bool(const StagedChange &)> &test) const
{
    QSet<QByteArray> values;
    for (const SharedChange &change : m_changes) {
        const bool isBlocked =
            change->isOvertaken || change->denial != Denial::None || hasEndedLease(*change);
        if (isBlocked && isPlainRollback(*change, Write::Wanted::Value) && test(*change))
            values.insert(change->write.value);
    }
    return values;
}

void Stage::dropIf(const std::function<bool(const StagedChange &)> &test)
{
    const std::set<QByteArray> tied = tiedKeys(m_changes, test);
    const QSet<QByteArray> blocked = blockedValues(test);
    StagedChanges rest = m_changes;
    rest.removeIf([&](const SharedChange &change) {
        const SharedChange other = find(change->write.partner);
        const std::optional<Entry> &expected = change->write.expected;
        const bool deletesLastCopy =
            isPlainRollback(*change, Write::Wanted::Gone) && expected && blocked.contains(expected->value);
        return test(*change) || (other && test(*other)) || tied.contains(change->write.key) ||
               deletesLastCopy;
    });
    step(rest);
}

bool Stage::rebase(const SharedChange &seen, const QByteArray &value)
{
    if (find(seen->write.key) != seen)
        return false;
    Edits edits;
    Write write = seen->write;
    quint64 undoes = seen->undoes;
    // A merged value is new to etcd. It needs the checks of a save, which an undo would skip.
    const auto setValue = [&value, &undoes](Write &changed) {
        if (std::exchange(changed.value, value) == value)
            return;
        const bool isRestored = changed.isVerbatim || undoes != 0;
        changed.hadExpiry |= isRestored && changed.timeToLive.seconds > 0; // see markRestoredTtl()
        changed.isVerbatim = false;
        changed.isUndo = false;
        undoes = 0;
    };
    if (const SharedChange other = find(write.partner)) {
        StagedChange newName = *other;
        setValue(newName.write);
        newName.undoes = undoes;
        if (seen->theirs && write.expected && newName.write.lease.id == write.expected->lease)
            newName.write.lease = LeaseChoice::of(seen->theirs->lease);
        edits[write.partner] = sharedChange(newName);
    } else if (write.wanted == Write::Wanted::Value) {
        setValue(write);
    }
    if (!seen->theirs && write.expected && write.wanted == Write::Wanted::Value && !write.changesExpiry())
        write.restoreExpiry(*write.expected); // or the key would come back for ever
    write.expected = seen->theirs;
    edits[write.key] =
        isIdle(write) ? nullptr
                      : sharedChange({.write = write, .undoes = undoes, .indexedRows = seen->indexedRows});
    step(withEdits(m_changes, edits));
    return true;
}

void Stage::replaceEndedLeases(TimeToLive timeToLive)
{
    StagedChanges changes = m_changes;
    for (SharedChange &change : changes) {
        if (!hasEndedLease(*change))
            continue;
        StagedChange next = *change;
        next.write.lease = LeaseChoice::detach();
        next.write.timeToLive = timeToLive;
        change = sharedChange(std::move(next));
    }
    step(changes);
}

void Stage::detachDeniedLeases()
{
    StagedChanges changes = m_changes;
    for (SharedChange &change : changes) {
        if (change->denial != Denial::Lease)
            continue;
        StagedChange next = *change;
        next.write.lease = LeaseChoice::detach();
        next.denial = Denial::None;
        change = sharedChange(std::move(next));
    }
    step(changes);
}

void Stage::undoLast()
{
    if (m_steps.isEmpty())
        return;
    m_undone.append(m_changes);
    take(m_steps.takeLast());
    emit edited();
}

void Stage::redo()
{
    if (m_undone.isEmpty())
        return;
    m_steps.append(m_changes);
    take(m_undone.takeLast());
    emit edited();
}

void Stage::update(std::vector<Replacement> replacements)
{
    if (replacements.empty())
        return;
    std::vector<const SharedChange *> successors(size_t(m_changes.size()));
    qsizetype place = 0;
    for (const auto &[before, after] : replacements) {
        if (++place >= m_changes.size() || m_changes.at(place) != before) // they mostly come in order
            place = placeOf(m_changes, before->write.key);
        if (place < m_changes.size() && m_changes.at(place) == before)
            successors[size_t(place)] = &after;
    }
    StagedChanges changes; // copying those that go would touch each of them twice
    for (qsizetype i = 0; i < m_changes.size(); ++i) {
        if (const SharedChange &next = successors[size_t(i)] ? *successors[size_t(i)] : m_changes.at(i))
            changes += next;
    }
    // Releasing so many changes takes longer than a turn of the event loop may.
    if (constexpr qsizetype many = 10'000; m_changes.size() - changes.size() >= many)
        QThreadPool::globalInstance()->start(
            [last = std::move(replacements), steps = std::exchange(m_steps, {})] {});
    Edits edits;
    if (changes.size() < m_changes.size()) {
        m_steps.clear();
        m_undone.clear();
        for (const SharedChange &change : std::as_const(changes)) {
            if (const SharedChange other = find(change->write.partner);
                other && !changeOf(changes, other->write.key))
                unlink(*other, edits);
        }
    }
    take(edits.empty() ? changes : withEdits(changes, edits));
}

void Stage::followRenames(const Renames &renames)
{
    Edits edits;
    for (const auto &[from, to] : renames.asKeyValueRange()) {
        const SharedChange staged = find(from);
        if (!staged || !staged->write.expected || staged->write.partner == to.key || find(to.key) ||
            changeOf(m_beingWritten, from))
            continue;
        StagedChange moved = *staged;
        moved.write.key = moved.write.expected->key = to.key; // StageCheck finds the new revision
        moved.isOvertaken = false;
        edits[from] = nullptr;
        edits[to.key] = sharedChange(std::move(moved));
        if (const SharedChange other = find(staged->write.partner)) {
            StagedChange newName = *other;
            newName.write.partner = to.key;
            edits[other->write.key] = sharedChange(std::move(newName));
        }
    }
    if (edits.empty())
        return;
    m_steps.clear(); // they have the old names
    m_undone.clear();
    take(withEdits(m_changes, edits));
    emit edited();
}

std::optional<Stage::Replacement> Stage::successorOf(const SharedChange &sent, KeyOutcome outcome) const
{
    const Write &written = sent->write;
    const SharedChange staged =
        m_changes.constData() == m_beingWritten.constData() ? nullptr : find(written.key);
    if (!staged || staged == sent || staged->write.expected != written.expected)
        return std::nullopt;
    StagedChange next = *staged;
    next.isUnsure |= outcome == KeyOutcome::Unknown;
    if (outcome == KeyOutcome::Done) {
        next.write.expected.reset();
        if (const auto value = written.valueAfter()) {
            // No key has the revision -1. So the key gets read, and compared by its value.
            next.write.expected = Entry{
                .key = written.key,
                .value = *value,
                .kind = written.isDirectory() ? Entry::Kind::Directory : Entry::Kind::Value,
                .modRevision = -1,
                .lease = written.timeToLive.kind == TimeToLive::Kind::Keep ? KeyLease(written.leaseAfter())
                                                                           : KeyLease::unknown()};
        } else if (written.expected && !next.write.changesExpiry()) { // the key comes back as it was
            next.write.lease = LeaseChoice::of(written.expected->lease);
        }
    }
    return Replacement{staged,
                       isIdle(next.write) && !next.isUnsure ? nullptr : sharedChange(std::move(next))};
}

void Stage::setEndedLeases(const QSet<qint64> &leases)
{
    if (std::exchange(m_endedLeases, leases) != leases)
        take(m_changes);
}

void Stage::step(StagedChanges changes)
{
    if (changes == m_changes)
        return;
    if (m_steps.size() == mostStageSteps)
        m_steps.removeFirst();
    m_undone.clear();
    m_steps.append(m_changes);
    take(std::move(changes));
    emit edited();
}

void Stage::take(StagedChanges changes)
{
    m_changes = std::move(changes);
    m_counts = {};
    for (const SharedChange &change : std::as_const(m_changes)) {
        m_counts.endedLeases += hasEndedLease(*change);
        if (change->isNewName()) {
            m_counts.conflicts += change->isOvertaken && !find(change->write.partner)->isOvertaken;
            continue;
        }
        ++m_counts.changes;
        m_counts.deletions += change->write.wanted == Write::Wanted::Gone;
        m_counts.conflicts += change->isOvertaken;
        m_counts.unsure += change->isUnsure;
    }
    emit changed();
}

} // namespace etcdscope
