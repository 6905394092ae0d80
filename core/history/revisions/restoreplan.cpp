// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/restoreplan.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/base/async/onworker.h"
#include "core/edit/writes/keyspace.h"
#include "core/history/revisions/restoring.h"
#include "core/history/revisions/revertedmoves.h"
#include "core/store/leases.h"
#include "core/store/readsteps.h"
#include "core/values/content/compare/valuemerge.h"
#include "core/values/preferences/preferences.h"

#include <QSet>

#include <algorithm>
#include <memory>
#include <span>
#include <utility>

namespace etcdscope {

namespace {

using KeyState = std::optional<Entry>; // empty = the key does not exist
using KeyPlanner = void (*)(std::span<const KeyChange>, const KeyState &, const Encoding &, RestorePlan &);

struct PatchedKey
{
    KeyState state;
    bool isClean = true; ///< if not, the patch has won where it collided
    bool isMerged = false;
};

bool isSameState(const PastValue &one, const PastValue &other)
{
    return one.bytes == other.bytes &&
           (one.lease == other.lease || !one.lease.isKnown() || !other.lease.isKnown());
}

/// Applies the difference between `from` and `to` to `onto`.
PatchedKey patchedKey(const QByteArray &key, const PastValue &from, const PastValue &to, KeyState onto,
                      const Encoding &encoding)
{
    const PastValue present = PastValue::of(onto);
    if (isSameState(from, to) || isSameState(present, to))
        return {onto};
    if (!to.bytes)
        return {std::nullopt, isSameState(present, from)};
    if (!from.bytes || !onto)
        return {Entry{.key = key, .value = *to.bytes, .lease = to.lease.idIfKnown()},
                isSameState(present, from)};
    PatchedKey patched;
    if (present.bytes == from.bytes) {
        onto->value = *to.bytes;
    } else if (from.bytes != to.bytes && present.bytes != to.bytes) {
        const ValueMerge merge = mergeValues(*from.bytes, *to.bytes, onto->value, encoding);
        onto->value = merge.bytes;
        patched.isClean = merge.isWhole;
        patched.isMerged = true;
    }
    if (from.lease.isKnown() && to.lease.isKnown() && from.lease != to.lease) {
        patched.isClean &= onto->lease == from.lease || onto->lease == to.lease;
        onto->lease = to.lease;
    }
    patched.state = std::move(onto);
    return patched;
}

/// Returns null if there is nothing to write, or if the key belongs to a lock.
SharedChange changeTowardsState(const KeyState &wanted, const KeyState &now, RestorePlan &plan)
{
    const auto change = pastChangeOf(wanted ? &*wanted : nullptr, now ? &*now : nullptr, LeaseMatch::SameId);
    if (change && !change->rollback)
        plan.locks += change->key;
    return change ? change->rollback : nullptr;
}

void planKeyRevert(std::span<const KeyChange> changes, const KeyState &now, const Encoding &encoding,
                   RestorePlan &plan)
{
    const QByteArray &key = changes.front().key;
    if (std::ranges::any_of(
            changes, [](const KeyChange &one) { return !one.before.isKnown() || !one.after.isKnown(); }))
        return plan.unavailable.append(key);
    KeyState wanted = now;
    KeyState base = now; // of a conflict: the key without the later changes that collide
    bool collides = false;
    bool isMerged = false;
    for (auto change = changes.rbegin(); change != changes.rend(); ++change) {
        PatchedKey reverted = patchedKey(key, change->after, change->before, wanted, encoding);
        if (!reverted.isClean) {
            base = patchedKey(key, change->before, change->after, base, encoding).state;
            if (isSameState(PastValue::of(base), PastValue::of(now))) // the stage would see no conflict
                base = wanted;
            if (base)
                base->modRevision = change->revision;
        }
        collides |= !reverted.isClean;
        isMerged |= reverted.isMerged;
        wanted = std::move(reverted.state);
    }
    SharedChange change = changeTowardsState(wanted, now, plan);
    // A merged value needs the checks of a save, unless etcd has held these very bytes.
    const auto hadValue = [&change](const KeyChange &one) { return one.before.bytes == change->write.value; };
    if (change && isMerged && std::ranges::none_of(changes, hadValue)) {
        Write merged = change->write;
        merged.isVerbatim = false;
        change = sharedChange({std::move(merged)});
    }
    if (change && collides) {
        StagedChange overtaken{.write = change->write, .isOvertaken = true, .theirs = now};
        overtaken.write.expected = base;
        plan.changes += sharedChange(std::move(overtaken));
        plan.conflicts += key;
    } else if (change) {
        plan.changes += change;
        if (isMerged)
            plan.merged += key;
    }
}

void planKeyRestore(std::span<const KeyChange> versions, const KeyState &now, const Encoding &encoding,
                    RestorePlan &plan)
{
    const KeyChange &version = versions.back();
    if (!version.after.isKnown())
        return plan.unavailable.append(version.key);
    const KeyState wanted = patchedKey(version.key, PastValue::of(now), version.after, now, encoding).state;
    if (const SharedChange change = changeTowardsState(wanted, now, plan)) {
        plan.changes += change;
        if (wanted && !version.after.lease.isKnown())
            plan.unknownLeases += version.key;
    }
}

/// Both lists are in the order of their keys.
RestorePlan planEachKey(const KeyChanges &changes, const std::vector<Entry> &present,
                        const FormatRules &rules, KeyPlanner planKey)
{
    RestorePlan plan;
    for (auto first = changes.begin(); first != changes.end();) {
        const QByteArray &key = first->key;
        const auto end = std::ranges::upper_bound(first, changes.end(), key, {}, &KeyChange::key);
        const auto found = std::ranges::lower_bound(present, key, {}, &Entry::key);
        planKey({first, end}, found != present.end() && found->key == key ? KeyState(*found) : std::nullopt,
                rules.ruleOf(key).encoding, plan);
        first = end;
    }
    if (planKey == planKeyRevert)
        joinRevertedMoves(plan, changes);
    return plan;
}

Call<RestorePlan> readAndPlan(KeySpace &keys, KeyChanges changes, qint64 oldest, KeyPlanner planKey)
{
    struct Work
    {
        KeyChanges changes;
        std::vector<QByteArray> names = {};
        std::vector<Entry> present = {};
    };
    using Entries = std::vector<Entry>;
    const auto work = std::make_shared<Work>();
    const auto combine = [work] {
        work->changes = combinedChanges(std::move(work->changes));
        for (const KeyChange &change : work->changes) {
            if (work->names.empty() || work->names.back() != change.key)
                work->names.push_back(change.key);
        }
        return Result<void>();
    };
    auto combined = chained<void>(readStates(keys.store(), std::move(changes), oldest), &keys,
                                  [&keys, work, combine](Result<KeyChanges> read) {
                                      if (!read)
                                          return answered<void>(read.error());
                                      work->changes = std::move(*read);
                                      return onWorker<void>(&keys, combine);
                                  });
    auto present = chained<Entries>(std::move(combined), &keys, [&keys, work](const Result<void> &done) {
        return done ? readKeys(keys.store(), work->names, {}, DeniedKeys::Fail)
                    : answered<Entries>(done.error());
    });
    auto planned =
        chained<RestorePlan>(std::move(present), &keys, [&keys, work, planKey](Result<Entries> read) {
            if (!read)
                return answered<RestorePlan>(read.error());
            work->present = std::move(*read);
            return onWorker<RestorePlan>(&keys, [work, planKey, rules = keys.preferences().rules()] {
                const Work own = std::move(*work); // so that it is freed on the worker
                return planEachKey(own.changes, own.present, rules, planKey);
            });
        });
    return chained<RestorePlan>(std::move(planned), &keys, [&keys](Result<RestorePlan> plan) {
        return plan ? findEndedLeases(keys, std::move(*plan)) : answered<RestorePlan>(plan.error());
    });
}

} // namespace

Call<RestorePlan> planRevert(KeySpace &keys, KeyChanges changes, qint64 oldest)
{
    return readAndPlan(keys, std::move(changes), oldest, planKeyRevert);
}

Call<RestorePlan> planRestore(KeySpace &keys, KeyChanges versions, qint64 oldest)
{
    return readAndPlan(keys, std::move(versions), oldest, planKeyRestore);
}

Call<RestorePlan> findEndedLeases(KeySpace &keys, RestorePlan plan)
{
    const auto ended = std::make_shared<QSet<qint64>>();
    for (const SharedChange &change : std::as_const(plan.changes)) {
        if (change->write.lease.id != 0 && keys.leases())
            ended->insert(change->write.lease.id);
    }
    const auto ask = [&keys, ended, ids = ended->values()](size_t i) {
        const qint64 id = ids[qsizetype(i)];
        return withoutValue(keys.leases()->state(id, false), [ended, id](const LeaseState &lease) {
            if (lease.exists())
                ended->remove(id);
        });
    };
    return forEachCall(size_t(ended->size()), 8, &keys, ask)
        .transform([ended, plan = std::move(plan)](const Result<void> &asked) -> Result<RestorePlan> {
            if (!asked)
                return asked.error();
            RestorePlan checked = plan;
            for (const SharedChange &change : plan.changes) {
                if (ended->contains(change->write.lease.id))
                    checked.endedLeases += change->write.key;
            }
            return checked;
        });
}

} // namespace etcdscope
