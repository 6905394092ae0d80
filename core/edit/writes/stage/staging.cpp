// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/stage/staging.h"

#include "core/edit/writes/bulk/bulkcopy.h"
#include "core/store/lockrecipe.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

Entry entryAfter(const JournalEntry &entry)
{
    // No key has the revision -1. So a key whose revision is unknown gets read, and compared by its value.
    const qint64 revision = entry.position.isValid() ? entry.position.value : -1;
    return {.key = entry.key,
            .value = *entry.after,
            .kind = entry.isDirectory ? Entry::Kind::Directory : Entry::Kind::Value,
            .createRevision = entry.before ? entry.before->createRevision : revision,
            .modRevision = revision,
            .version = entry.before ? entry.before->version + 1 : 1,
            .lease = entry.lease,
            .timeToLive = entry.timeToLive.kind == TimeToLive::Kind::Seconds
                              ? std::optional(entry.timeToLive.seconds)
                              : std::nullopt};
}

} // namespace

Write oppositeOf(const JournalEntry &entry)
{
    Write write{.key = entry.key,
                .expected = entry.after ? std::optional(entryAfter(entry)) : std::nullopt,
                .wanted = Write::Wanted::Gone,
                .guard = Write::Guard::RevisionAndValue,
                .partner = entry.partner};
    if (!entry.before)
        return write;
    const Entry &before = *entry.before;
    write.wanted = !entry.isDirectory ? Write::Wanted::Value
                   : entry.after      ? Write::Wanted::Unchanged
                                      : Write::Wanted::Directory;
    write.value = before.value;
    if (!entry.after || (KeyLease(entry.lease).isKnown() && entry.lease != before.lease))
        write.lease = LeaseChoice::of(before.lease);
    const bool lostItsTime = !entry.after || entry.timeToLive.kind != TimeToLive::Kind::Keep;
    if (lostItsTime && before.timeToLive)
        write.timeToLive = TimeToLive::of(std::max<qint64>(*before.timeToLive, 1));
    else if (entry.timeToLive.kind == TimeToLive::Kind::Seconds)
        write.timeToLive = TimeToLive::none();
    return write;
}

bool endedLock(const JournalEntry &entry)
{
    return !entry.after && entry.partner.isEmpty() && entry.before && entry.before->lease != 0 &&
           recipeOf(entry.key, entry.before->lease.stored(), entry.before->value);
}

bool keepsCreatedKeys(const JournalRun &run)
{
    bool losesValue = !run.withheld.isEmpty();
    for (qsizetype i = 0; run.summary().lacksValues && !losesValue && i < run.size(); ++i)
        losesValue = run.at(i).lacksValues && !run.at(i).after && run.at(i).partner.isEmpty();
    return losesValue && run.summary().created > 0;
}

JournalRun withMovedValues(const JournalRun &run)
{
    if (!run.summary().lacksValues || run.summary().renamed == 0)
        return run;
    JournalRun whole = run.withoutEntries();
    for (qsizetype i = 0; i < run.size(); ++i) {
        JournalEntry entry = run.at(i);
        const JournalEntry &next = run.at(std::min(i + 1, run.size() - 1));
        // Without a position, readLackingValues() has not read the written value.
        if (entry.lacksValues && entry.before && next.key == entry.partner && next.after &&
            !next.lacksValues && next.position.isValid()) {
            entry.before->value = *next.after;
            entry.lacksValues = false;
        }
        whole.append(std::move(entry));
    }
    return whole;
}

StagedChanges undoOf(const JournalRun &run, const QByteArray &key)
{
    const bool keepsCreated = key.isEmpty() && keepsCreatedKeys(run);
    StagedChanges changes;
    for (qsizetype i = 0; i < run.size(); ++i) {
        const JournalEntry &entry = run.at(i);
        const bool isKept = keepsCreated && !entry.before && entry.partner.isEmpty();
        if (entry.concerns(key) && !entry.lacksValues && !endedLock(entry) && !isKept)
            changes.append(sharedChange({oppositeOf(entry), run.tag.id}));
    }
    return inOrder(std::move(changes));
}

StagedChanges deletionOf(const BulkPlan &plan)
{
    StagedChanges changes;
    for (quint32 i = 0; i < plan.size(); ++i)
        changes.append(sharedChange({Write::remove(plan.entry(i))}));
    return changes;
}

StagedChanges copyOf(const std::shared_ptr<const BulkPlan> &plan, const BulkMapping &mapping, bool removesOld,
                     std::vector<quint32> skipped)
{
    std::ranges::sort(skipped);
    const CopyWrites writes(plan, mapping, removesOld);
    StagedChanges changes;
    for (quint32 i = 0; i < writes.size(); ++i) {
        if (std::ranges::binary_search(skipped, i))
            continue;
        for (Write &write : writes.at(i)) {
            write.isVerbatim = true;
            if (!write.onlyCompares())
                changes.append(sharedChange({std::move(write)}));
        }
    }
    return inOrder(std::move(changes));
}

std::vector<Write> writesToValidate(const StagedChanges &changes, const QByteArray &prefix)
{
    std::vector<Write> writes;
    for (qsizetype i = placeOf(changes, prefix);
         i < changes.size() && changes[i]->write.key.startsWith(prefix); ++i) {
        const StagedChange &change = *changes[i];
        if (change.write.wanted != Write::Wanted::Value ||
            (change.write.isVerbatim && !change.write.expected) || change.undoes != 0 ||
            change.write.isUndo || !change.indexedRows.isEmpty())
            continue;
        Write &write = writes.emplace_back(change.write);
        if (const SharedChange oldName = changeOf(changes, std::exchange(write.partner, {})))
            write.expected = oldName->write.expected;
    }
    return writes;
}

} // namespace etcdscope
