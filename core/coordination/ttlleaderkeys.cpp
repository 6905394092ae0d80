// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/ttlleaderkeys.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/base/steadytime.h"
#include "core/store/change.h"
#include "core/store/condition.h"
#include "core/store/lockrecipe.h"

#include <algorithm>
#include <cstddef>

namespace etcdscope {

namespace {

// A leader key is read again if its last read is older than this many ms. LockBoard polls every 10 s.
constexpr qint64 leaderKeyMaxAge = 9'000;
constexpr size_t leaderKeysAtOnce = 4;

} // namespace

TtlLeaderKeys::TtlLeaderKeys(KeyStore &store, KeyIndex &index)
    : m_store(store)
    , m_index(index)
{
    index.addListener(*this);
}

TtlLeaderKeys::~TtlLeaderKeys()
{
    m_index.removeListener(*this);
}

void TtlLeaderKeys::keyChanged(const Change &change)
{
    if (!hasLeaderKeyName(change.key))
        return;
    const QByteArray key = change.key.toByteArray();
    if (change.isGone)
        m_keys.erase(key);
    else
        m_keys[key].changed = ++m_changes;
    emit leaderKeysChanged();
}

void TtlLeaderKeys::keysForgotten()
{
    for (auto &[name, key] : m_keys)
        key.changed = ++m_changes;
    emit leaderKeysChanged();
}

Call<std::vector<LockQueue>> TtlLeaderKeys::all()
{
    std::vector<QByteArray> due;
    for (const auto &[name, key] : m_keys) {
        if (key.changed != key.read || (key.leader && steadyNow() - key.readAt > leaderKeyMaxAge))
            due.push_back(name);
    }
    return chained<std::vector<LockQueue>>(
        forEachCall(due.size(), leaderKeysAtOnce, this, [this, due](size_t i) { return read(due[i]); }), this,
        [this](const Result<void> &result) {
            return result ? answered<std::vector<LockQueue>>(queues())
                          : answered<std::vector<LockQueue>>(result.error());
        });
}

/// The read is serializable. A quorum read would add a raft log entry each time the leader renews its key.
Call<void> TtlLeaderKeys::read(const QByteArray &key)
{
    const auto before = m_keys.find(key);
    if (before == m_keys.end())
        return answered<void>({});
    return chained<void>(
        m_store.get(key, {.serializable = true, .isAutomatic = true}), this,
        [this, key, changed = before->second.changed](const Result<ReadResult> &result) {
            // Conflict means that a parent directory has been replaced by a key, so this key is gone.
            if (!result && result.error().kind != ErrorKind::Conflict)
                return answered<void>(result.error());
            const auto found = m_keys.find(key);
            if (found == m_keys.end())
                return answered<void>({});
            Key &known = found->second;
            known = {.leader = {}, .readAt = steadyNow(), .changed = known.changed, .read = changed};
            const std::optional<Entry> entry = result ? result->entry : std::nullopt;
            if (entry && entry->timeToLive && isLeaderName(entry->value))
                known.leader = Contender{.key = key,
                                         .token = entry->value,
                                         .createRevision = entry->createRevision,
                                         .modRevision = entry->modRevision,
                                         .timeToLive = entry->timeToLive};
            return answered<void>({});
        });
}

std::vector<LockQueue> TtlLeaderKeys::queues() const
{
    std::vector<LockQueue> queues;
    for (const auto &[name, key] : m_keys) {
        if (!key.leader)
            continue;
        Contender leader = *key.leader;
        leader.timeToLive =
            std::max<qint64>(leader.timeToLive.value_or(0) - (steadyNow() - key.readAt) / 1'000, 0);
        queues.push_back({.name = name, .contenders = {leader}});
    }
    return queues;
}

Call<Position> TtlLeaderKeys::remove(const Contender &contender)
{
    const Condition stillLeads{
        .key = contender.key, .target = Condition::Target::Value, .value = contender.token};
    return chained<Position>(
        m_store.commit({.conditions = {stillLeads},
                        .success = {RemoveStep{.range = KeyRange::single(contender.key)}},
                        .failure = {}}),
        this, [this, key = contender.key](const Result<TransactionResult> &result) {
            if (!result)
                return answered<Position>(result.error());
            if (result->succeeded)
                return answered<Position>(result->position);
            return m_store.get(key).transform([](const Result<ReadResult> &now) {
                return Result<Position>(
                    Error{.kind = now && !now->entry ? ErrorKind::NotFound : ErrorKind::Conflict,
                          .fate = RequestFate::Answered});
            });
        });
}

std::unique_ptr<LockWatch> TtlLeaderKeys::watch()
{
    auto watch = std::make_unique<LockWatch>();
    connect(this, &TtlLeaderKeys::leaderKeysChanged, watch.get(), &LockWatch::changed);
    return watch;
}

} // namespace etcdscope
