// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/indexedlocks.h"

#include "core/base/async/chained.h"
#include "core/coordination/kuberneteslease.h"
#include "core/store/readsteps.h"
#include "core/values/kubernetes/knownkeys.h"

#include <algorithm>
#include <set>

namespace etcdscope {

namespace {

constexpr qint64 mostNeighbours =
    200; // keys below the name of a lock that are looked at besides the loaded ones

QByteArray lockNameOf(const QByteArray &key)
{
    return key.left(key.lastIndexOf('/'));
}

} // namespace

IndexedLocks::IndexedLocks(LockRecipe recipe, KeyStore &store, LeaseLocks &claims)
    : m_recipe(recipe)
    , m_store(store)
    , m_claims(claims)
{
}

void IndexedLocks::keyChanged(const Change &change)
{
    const bool fits =
        hasShapeOf(m_recipe, change.key, change.isGone ? change.leaseBefore : change.lease.idIfKnown());
    if (!fits && !m_wasRead)
        return;
    const QByteArray key = QByteArray::fromRawData(change.key.data(), change.key.size());
    if (change.isGone && !m_wasRead)
        m_touched.erase(key);
    else if (fits || m_contenders.contains(key) || m_touched.contains(key))
        touch(change.key.toByteArray());
}

void IndexedLocks::touch(const QByteArray &key)
{
    m_touched[key] = ++m_touches;
    emit touched();
}

void IndexedLocks::keysForgotten()
{
    for (const auto &[key, contender] : m_contenders)
        touch(key);
}

bool IndexedLocks::awaitsKeysIn(QByteArrayView directory) const
{
    return m_recipe == LockRecipe::Kubernetes && mayHoldLeaseObjects(directory);
}

void IndexedLocks::keepWithin(const KeyRanges &ranges)
{
    const auto isOutside = [&ranges](const auto &one) { return !ranges.contains(one.first); };
    std::erase_if(m_contenders, isOutside);
    std::erase_if(m_touched, isOutside);
    emit touched();
}

/// A new key in a queue waits for all older keys below the lock's name. These need not be loaded, nor have
/// the shape of a lock. So the first step looks for them.
Call<std::vector<LockQueue>> IndexedLocks::all()
{
    m_wasRead = true;
    std::set<QByteArray> names;
    for (const auto &[key, touch] : m_touched) {
        if (m_recipe == LockRecipe::Etcd && !m_contenders.contains(key))
            names.insert(lockNameOf(key));
    }
    std::vector<ReadStep> steps;
    for (const QByteArray &name : names)
        steps.push_back({.range = KeyRange::prefix(name + '/'), .keysOnly = true, .limit = mostNeighbours});

    return chained<std::vector<LockQueue>>(
        readSteps(m_store, std::move(steps)), this,
        [this, begun = m_touches](const Result<std::vector<Entry>> &neighbours) {
            if (!neighbours)
                return answered<std::vector<LockQueue>>(neighbours.error());
            for (const Entry &entry : *neighbours) {
                if (!m_contenders.contains(entry.key))
                    m_touched.try_emplace(entry.key, begun);
            }
            return readTouched(begun);
        });
}

/// Keys that were touched after `begun` stay to be read once more.
Call<std::vector<LockQueue>> IndexedLocks::readTouched(quint64 begun)
{
    std::vector<QByteArray> keys;
    for (const auto &[key, touch] : m_touched) {
        if (touch <= begun || m_contenders.contains(key))
            keys.push_back(key);
    }
    return chained<std::vector<LockQueue>>(
        readKeys(m_store, keys), this, [this, keys, begun](const Result<std::vector<Entry>> &entries) {
            if (!entries)
                return answered<std::vector<LockQueue>>(entries.error());
            for (const QByteArray &key : keys)
                m_contenders.erase(key);
            for (const Entry &entry : *entries) {
                if (const auto contender = contenderOf(entry))
                    m_contenders[entry.key] = *contender;
            }
            std::erase_if(m_touched, [begun](const auto &one) { return one.second <= begun; });
            return answered<std::vector<LockQueue>>(queues());
        });
}

std::optional<Contender> IndexedLocks::contenderOf(const Entry &entry) const
{
    Contender contender{.key = entry.key,
                        .token = entry.value,
                        .createRevision = entry.createRevision,
                        .modRevision = entry.modRevision,
                        .lease = entry.lease.idIfKnown()};
    if (m_recipe == LockRecipe::Kubernetes) {
        const auto lease = decodeKubernetesLease(entry.value);
        if (!lease || lease->holder.isEmpty())
            return std::nullopt;
        contender.token = lease->holder;
        contender.timeToLive = lease->seconds;
        contender.acquireTime = lease->acquireTime;
        contender.renewTime = lease->renewTime;
    } else if (likelyRecipeOf(entry.key, entry.lease.idIfKnown(), entry.value) != m_recipe) {
        if (m_recipe != LockRecipe::Etcd)
            return std::nullopt;
        contender.isForeign = true;
        contender.token.clear();
    }
    return contender;
}

LockQueue IndexedLocks::etcdQueue(const QByteArray &name) const
{
    const QByteArray prefix = name + '/';
    std::vector<Contender> contenders;
    for (auto one = m_contenders.lower_bound(prefix);
         one != m_contenders.end() && one->first.startsWith(prefix); ++one) {
        contenders.push_back(one->second);
        contenders.back().isForeign |= one->first.indexOf('/', prefix.size()) >= 0; // of a lock further down
    }
    std::ranges::stable_sort(contenders, {}, &Contender::createRevision);
    while (contenders.back().isForeign) // nobody waits for it
        contenders.pop_back();
    return {.name = name, .contenders = std::move(contenders)};
}

std::vector<LockQueue> IndexedLocks::queues() const
{
    const QByteArrayView prefix = usualPrefix(m_recipe);
    std::vector<LockQueue> queues;
    std::set<QByteArray> names;
    for (const auto &[key, contender] : m_contenders) {
        if (m_recipe != LockRecipe::Etcd)
            queues.push_back({.name = key.startsWith(prefix) ? key.sliced(prefix.size()) : key,
                              .contenders = {contender}});
        else if (!contender.isForeign)
            names.insert(names.end(), lockNameOf(key));
    }
    for (const QByteArray &name : names)
        queues.push_back(etcdQueue(name));
    return queues;
}

std::unique_ptr<LockClaim> IndexedLocks::acquire(const QByteArray &name, const LockOptions &options)
{
    Q_ASSERT(canJoin(m_recipe));
    return m_claims.acquire(m_recipe, name, options);
}

/// This is no Write: a WriteRun would follow the key to a newer revision with the same value, and so break a
/// lock that was taken anew.
Call<Position> IndexedLocks::remove(const Contender &contender)
{
    const KeyRange key = KeyRange::single(contender.key);
    auto removing =
        m_store.commit({.conditions = {Condition::unchangedSince(contender.key, contender.modRevision)},
                        .success = {RemoveStep{.range = key}},
                        .failure = {ReadStep{.range = key, .keysOnly = true}}});
    return chained<Position>(
        std::move(removing), this, [this, contender](const Result<TransactionResult> &result) {
            if (result && result->succeeded)
                return answered<Position>(result->position);
            if (result)
                return answered<Position>(Error{
                    .kind = result->steps.front().entries.empty() ? ErrorKind::NotFound : ErrorKind::Conflict,
                    .fate = RequestFate::Answered});
            if (!result.error().mayHaveHappened())
                return answered<Position>(result.error());
            return m_store.get(contender.key, {.needsQuorum = true})
                .transform([contender, error = result.error()](const Result<ReadResult> &now) {
                    const bool isGone =
                        now && (!now->entry || now->entry->createRevision != contender.createRevision);
                    return isGone ? Result<Position>(now->position) : Result<Position>(error);
                });
        });
}

std::unique_ptr<LockWatch> IndexedLocks::watch()
{
    auto watch = std::make_unique<LockWatch>();
    connect(this, &IndexedLocks::touched, watch.get(), &LockWatch::changed);
    return watch;
}

QString IndexedLocks::nameProblem(const QByteArray &name) const
{
    return name.isEmpty() ? QStringLiteral("empty") : QString();
}

QByteArray IndexedLocks::place(const QByteArray &name) const
{
    // Below another prefix, the name of a Lease is its whole key, since clusters may share an etcd.
    if (m_recipe == LockRecipe::Kubernetes && name.startsWith('/'))
        return name;
    return usualPrefix(m_recipe).toByteArray() + name;
}

} // namespace etcdscope
