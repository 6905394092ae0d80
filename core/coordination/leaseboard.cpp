// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/leaseboard.h"

#include "core/base/steadytime.h"
#include "core/edit/writes/deletioncauses.h"
#include "core/store/lockrecipe.h"
#include "core/store/readsteps.h"

#include <QByteArrayView>

#include <algorithm>
#include <limits>
#include <utility>

namespace etcdscope {

namespace {

// All in milliseconds.
constexpr int listInterval = 2'000;
constexpr int questionInterval = 50;
constexpr int burstSpan = 40 * questionInterval;
constexpr int routinePause = 400; // before an answer is announced that only confirms what is known
constexpr int turnInterval = 200; // between two questions for leases that are not on screen

constexpr size_t mostOpenQuestions = 24;
constexpr size_t maxOpenFirstQuestions = 192;
constexpr size_t maxFirstQuestions = 50'000;
constexpr qint64 mostKeysAskedAgain = 2'000;

/// Returns whether the key is the lease's first key now.
bool noteKey(KnownLease &lease, QByteArrayView key)
{
    const auto keepLeast = [key](QByteArray &least) {
        const bool isLess = least.isEmpty() || key < QByteArrayView(least);
        if (isLess)
            least = key.toByteArray();
        return isLess;
    };
    keepLeast(hasShapeOf(LockRecipe::Etcd, key, lease.id) ? lease.lockKey : lease.otherKey);
    return keepLeast(lease.firstKey);
}

bool isUntimed(const KnownLease &lease)
{
    return !lease.hasEnded() && lease.clock.phase(steadyNow()) == LeaseClock::Phase::Unknown;
}

template<class Test> void forgetKeysIf(KnownLease &lease, const Test &test)
{
    for (QByteArray *const key : {&lease.lockKey, &lease.otherKey}) {
        if (test(*key))
            key->clear();
    }
    if (test(lease.firstKey))
        lease.firstKey = lease.otherKey.isEmpty() ? lease.lockKey : lease.otherKey;
}

} // namespace

LeaseBoard::LeaseBoard(Leases &leases, KeyStore &store, KeyIndex &index)
    : m_leases(leases)
    , m_store(store)
    , m_index(index)
    , m_finder(&leases, store, index)
{
    index.addListener(*this);
    connect(&m_finder, &LeaseFinder::leaseSearchFinished, this, [this] { announce(false); });
    m_listTimer.setInterval(listInterval);
    connect(&m_listTimer, &QTimer::timeout, this, &LeaseBoard::list);
    m_askTimer.setInterval(questionInterval);
    connect(&m_askTimer, &QTimer::timeout, this, &LeaseBoard::askSome);
    m_announcement.setSingleShot(true);
    connect(&m_announcement, &QTimer::timeout, this,
            [this] { emit changed(std::exchange(m_isReordered, false)); });
    connect(&leases, &Leases::observed, this,
            [this](const LeaseState &state) { // the tree may see a renewal first
                const auto found = m_known.find(state.id);
                if (found != m_known.end() &&
                    state.left * 1'000 > found->second.clock.left(steadyNow()) + 1'000)
                    found->second.askAt = 0;
            });
    connect(&leases, &Leases::renewed, this, [this](const LeaseState &state) {
        LeaseClock &clock = alive(state.id).clock;
        announce(clock.isRunningOut());
        clock.renew(state, steadyNow());
    });
}

LeaseBoard::~LeaseBoard()
{
    m_index.removeListener(*this);
}

const KnownLease *LeaseBoard::find(qint64 id) const
{
    const auto found = m_known.find(id);
    return found == m_known.end() ? nullptr : &found->second;
}

void LeaseBoard::announce(bool isReordered, int pause)
{
    m_isReordered |= isReordered;
    if (!m_announcement.isActive() || m_announcement.remainingTime() > pause)
        m_announcement.start(pause);
}

// --- which leases there are ---

/// Returns the record of a lease that exists. The id of an ended lease can be granted again.
KnownLease &LeaseBoard::alive(qint64 id)
{
    KnownLease &lease = m_known[id];
    if (lease.id == 0 || lease.hasEnded()) {
        lease = {};
        lease.id = id;
        lease.knownSince = steadyNow();
        announce(true);
    }
    lease.aliveAt = steadyNow();
    return lease;
}

void LeaseBoard::keyChanged(const Change &change)
{
    if (change.lease.idIfKnown() == change.leaseBefore)
        return;
    if (const auto former = m_known.find(change.leaseBefore); former != m_known.end())
        removeKey(former->second, change);
    if (change.lease.idIfKnown() == 0)
        return;
    KnownLease &lease = alive(change.lease.idIfKnown());
    lease.keyCount += change.revision > lease.countedAt.value;
    lease.askAt = 0;
    lease.isAbandoned = false;
    announce(noteKey(lease, change.key));
}

void LeaseBoard::removeKey(KnownLease &lease, const Change &change)
{
    if (lease.end == KnownLease::End::RevokedHere) // all its keys are known
        return;
    const bool isDeleted = change.isGone && m_ranges.contains(change.key);
    if (!isDeleted) {
        forgetKeysIf(lease, [&change](const QByteArray &key) { return key == change.key; });
    } else {
        const Position before{change.revision - 1};
        if (std::exchange(lease.lastKeysAt, before) != before)
            lease.lastKeys.clear();
        lease.lastKeys.push_back(change.key.toByteArray());
        lease.endedAt = steadyNow(); // if it turns out to have ended
    }
    lease.askAt = 0;
    announce(!isDeleted);
    if (change.revision > lease.countedAt.value && lease.keyCount > 0 && --lease.keyCount == 0)
        retire(lease.id);
    lease.isAbandoned = lease.keyCount == 0 && !isDeleted;
}

void LeaseBoard::keysForgotten()
{
    m_known.clear();
    m_retired.clear();
    m_asking.clear();
    announce(true);
}

void LeaseBoard::end(KnownLease &lease)
{
    if (lease.hasEnded())
        return;
    if (lease.lastKeys.empty())
        lease.endedAt = steadyNow();
    const DeletionCause cause = causeOfDeletion(false, lease.clock.wasAtItsEnd(lease.endedAt));
    lease.end =
        cause == DeletionCause::Expired ? KnownLease::End::Expired : KnownLease::End::ExpiredOrRevoked;
    announce(true);
    retire(lease.id);
}

/// A lease that took no key with it is only listed as ended if somebody could see it end. For example, each
/// Kubernetes API server moves its key to a new lease every ten seconds.
void LeaseBoard::noteGone(KnownLease &lease)
{
    end(lease);
    const bool tookNoKey = lease.keyCount == 0 && lease.lastKeys.empty();
    if (tookNoKey && (lease.isAbandoned || !lease.isEndDated()))
        m_known.erase(qint64(lease.id));
}

void LeaseBoard::forgetForeignKeys(KnownLease &lease) const
{
    forgetKeysIf(lease, [this](const QByteArray &key) { return !m_ranges.contains(key); });
    if (std::erase_if(lease.lastKeys, [this](const QByteArray &key) { return !m_ranges.contains(key); }) > 0)
        lease.lastEntries.reset();
}

void LeaseBoard::setRanges(const KeyRanges &ranges)
{
    if (std::exchange(m_ranges, ranges) == ranges)
        return;
    for (auto &[id, lease] : m_known) {
        forgetForeignKeys(lease);
        lease.keysAreHidden = false;
        lease.askAt = 0;
    }
    m_finder.retry();
    announce(true);
}

/// Limits the memory for leases that are gone, also while nobody looks. May forget another lease.
void LeaseBoard::retire(qint64 id)
{
    if (std::ranges::find(m_retired, id) == m_retired.end())
        m_retired.push_back(id);
    if (m_retired.size() <= mostEnded)
        return;
    const KnownLease *const oldest = find(m_retired.front());
    if (oldest && (oldest->hasEnded() || oldest->keyCount == 0))
        m_known.erase(m_retired.front());
    m_retired.pop_front();
    announce(true);
}

void LeaseBoard::noteGranted(qint64 id)
{
    alive(id);
}

void LeaseBoard::noteRevoked(qint64 id, std::vector<QByteArray> keys, Position keysAt)
{
    setHeld(id, false);
    KnownLease &lease = m_known.contains(id) ? m_known[id] : alive(id);
    end(lease);
    lease.end = KnownLease::End::RevokedHere;
    lease.aliveAt = lease.endedAt = steadyNow();
    lease.lastKeys = std::move(keys);
    lease.lastKeysAt = keysAt;
}

void LeaseBoard::clearEnded()
{
    std::erase_if(m_known, [](const auto &one) { return one.second.hasEnded(); });
    announce(true);
}

void LeaseBoard::setListing(bool listing)
{
    m_untimed.clear();
    m_awaitsFirstList = listing;
    if (!listing)
        return m_listTimer.stop();
    m_listTimer.start();
    m_askTimer.start();
    list();
}

void LeaseBoard::refresh()
{
    for (auto &[id, lease] : m_known) {
        lease.askAt = 0;
        lease.keysAreHidden = false;
    }
    m_finder.retry();
    list();
}

void LeaseBoard::list()
{
    if (m_listing.isActive())
        return;
    m_listing = m_leases.list();
    m_listing.then(this, [this, sent = steadyNow()](Result<std::vector<qint64>> ids) {
        m_isListed &&ids && !m_listError ? announce(false, routinePause) : announce(false);
        m_listError = ids ? std::nullopt : std::optional(ids.error());
        if (ids)
            listed(std::move(*ids), sent);
    });
}

/// What the board has learnt after `sent` may be newer than the list.
void LeaseBoard::listed(std::vector<qint64> ids, qint64 sent)
{
    m_isListed = true;
    std::ranges::sort(ids);
    for (const qint64 id : ids) {
        if (const KnownLease *known = find(id); !known || known->endedAt < sent)
            alive(id).lastKeys.clear(); // they were deleted without the lease
    }
    std::vector<qint64> gone;
    for (const auto &[id, lease] : m_known) {
        if (!lease.hasEnded() && lease.knownSince < sent && !std::ranges::binary_search(ids, id))
            gone.push_back(id);
    }
    for (const qint64 id : gone) {
        if (const auto found = m_known.find(id); found != m_known.end())
            noteGone(found->second);
    }
    if (std::exchange(m_awaitsFirstList, false)) {
        for (const qint64 id : ids) {
            const KnownLease *const lease = find(id);
            if (lease && isUntimed(*lease) && m_untimed.size() < maxFirstQuestions)
                m_untimed.push_back(id);
        }
    }
    const LinkSpeed link = m_store.linkSpeed();
    // The lists take at most a quarter of a slow link.
    constexpr qint64 bytesPerId = 12;
    const int interval = std::max(listInterval, int(4 * link.millisecondsFor(bytesPerId * std::ssize(ids))));
    if (interval != m_listTimer.interval())
        m_listTimer.setInterval(interval);
}

// --- how much time they have ---

void LeaseBoard::follow(const QObject &viewer, const std::set<qint64> &ids)
{
    if (!m_followed.contains(&viewer))
        connect(&viewer, &QObject::destroyed, this, [this](const QObject *gone) { m_followed.erase(gone); });
    std::set<qint64> &followed = m_followed[&viewer];
    for (const qint64 id : ids) {
        if (id != 0 && !followed.contains(id) && !m_known.contains(id))
            alive(id);
    }
    followed = ids;
    if (!ids.empty() && !m_askTimer.isActive())
        m_askTimer.start();
}

void LeaseBoard::askSome()
{
    if (!m_listTimer.isActive() &&
        std::ranges::all_of(m_followed, [](const auto &one) { return one.second.empty(); }))
        return m_askTimer.stop();
    const qint64 now = steadyNow();
    m_spentUntil = std::max(m_spentUntil, now - burstSpan);
    if (m_spentUntil < now && !m_saving.isActive() && now >= m_savedAt + turnInterval)
        saveLastValues();
    while (m_spentUntil < now && m_asking.size() < mostOpenQuestions) {
        KnownLease *lease = nextInTurn();
        if (!lease)
            lease = mostUrgent();
        if (!lease)
            break;
        m_spentUntil += questionInterval;
        ask(*lease);
    }
    askUntimed();
}

/// Leases on screen go first. Their keys are left out, because those can be far more bytes than the times.
void LeaseBoard::askUntimed()
{
    if (m_untimed.empty())
        return;
    const auto askIfUntimed = [this](qint64 id) {
        const auto found = m_known.find(id);
        if (found != m_known.end() && isUntimed(found->second) && !m_asking.contains(id) &&
            found->second.askAt < steadyNow())
            ask(found->second, false);
    };
    for (const auto &[viewer, ids] : m_followed)
        std::ranges::for_each(ids, askIfUntimed);
    for (; !m_untimed.empty() && m_asking.size() < maxOpenFirstQuestions; m_untimed.pop_front())
        askIfUntimed(m_untimed.front());
}

void LeaseBoard::saveLastValues()
{
    constexpr size_t mostKeys = 100;
    constexpr qsizetype mostBytes = 64 * 1024;
    const auto next = std::ranges::find_if(m_retired, [this](qint64 id) {
        const KnownLease *const lease = find(id);
        return lease && lease->hasEnded() && !lease->lastEntries && !lease->lastKeys.empty() &&
               lease->lastKeys.size() <= mostKeys;
    });
    m_savedAt = steadyNow(); // also if there is nothing to save, since the search takes time
    if (next == m_retired.end())
        return;
    KnownLease &lease = m_known[*next];
    lease.lastEntries.emplace();
    std::ranges::sort(lease.lastKeys);
    m_spentUntil += questionInterval;
    m_saving = readKeys(m_store, lease.lastKeys, lease.lastKeysAt)
                   .then(this, [this, id = lease.id](const Result<std::vector<Entry>> &entries) {
                       if (!entries || !find(id) || !find(id)->hasEnded())
                           return;
                       qsizetype bytes = 0;
                       for (const Entry &entry : *entries)
                           bytes += entry.value.size();
                       if (bytes <= mostBytes &&
                           std::ranges::count(*entries, id, &Entry::lease) == std::ssize(*entries))
                           m_known[id].lastEntries = *entries;
                   });
}

KnownLease *LeaseBoard::mostUrgent()
{
    KnownLease *urgent = nullptr;
    for (const auto &[viewer, ids] : m_followed) {
        for (const qint64 id : ids) {
            const auto found = m_known.find(id);
            if (found != m_known.end() && !found->second.hasEnded() && !m_asking.contains(id) &&
                found->second.askAt < (urgent ? urgent->askAt : steadyNow()))
                urgent = &found->second;
        }
    }
    return urgent;
}

KnownLease *LeaseBoard::nextInTurn()
{
    if (!m_listTimer.isActive() || steadyNow() < m_turnAt + turnInterval)
        return nullptr;
    m_turnAt = steadyNow();
    auto next = m_known.upper_bound(m_turn);
    for (size_t tried = 0; tried < m_known.size(); ++tried, ++next) {
        if (next == m_known.end())
            next = m_known.begin();
        if (!next->second.hasEnded() && next->second.askAt < m_turnAt && !m_asking.contains(next->first)) {
            m_turn = next->first;
            return &next->second;
        }
    }
    return nullptr;
}

void LeaseBoard::ask(KnownLease &lease, bool wantsKeys)
{
    const bool withKeys = wantsKeys && !lease.keysAreHidden && lease.keyCount <= mostKeysAskedAgain;
    m_asking[lease.id] =
        m_leases.state(lease.id, withKeys)
            .then(this, [this, id = lease.id, withKeys, sent = steadyNow()](const Result<LeaseState> &state) {
                m_asking.erase(id);
                announce(false, routinePause);
                const auto found = m_known.find(id);
                if (found == m_known.end() || found->second.hasEnded())
                    return;
                if (state) {
                    m_timeError.reset();
                    take(found->second, *state, withKeys, sent);
                } else if (withKeys && state.error().kind == ErrorKind::PermissionDenied) {
                    found->second.keysAreHidden = true;
                    forgetForeignKeys(found->second);
                } else {
                    m_timeError = state.error();
                    found->second.askAt = steadyNow() + listInterval;
                }
            });
}

void LeaseBoard::take(KnownLease &lease, const LeaseState &state, bool hasKeys, qint64 sent)
{
    if (!state.exists())
        return noteGone(lease);
    const qint64 now = steadyNow();
    lease.aliveAt = now;
    const bool wasRunningOut = lease.clock.isRunningOut();
    const QByteArray firstKey = lease.firstKey;
    if (isUntimed(lease))
        announce(false);
    if (m_leases.countsDown())
        lease.clock.observe(state, sent, now);
    else
        lease.clock.standStill(state);
    // One question falls into the last second. That tells an expiry from a revocation.
    lease.askAt = now + std::clamp<qint64>(std::min(lease.clock.granted() / 6, lease.clock.left(now) - 500),
                                           600, 3'000);
    if (!m_leases.countsDown())
        lease.askAt = std::numeric_limits<qint64>::max();
    if (lease.endedAt < sent)
        lease.lastKeys.clear();
    if (hasKeys) {
        lease.keyCount = qint64(state.keys.size());
        lease.countedAt = state.position;
        lease.firstKey = lease.lockKey = lease.otherKey = {};
        for (const QByteArray &key : state.keys) {
            noteKey(lease, key);
            // The index has to know it too, or it would not report that the key leaves this lease.
            const auto row = m_index.hasUnknownLeases() ? m_index.find(key) : std::nullopt;
            if (row && !m_index.row(*row).lease.isKnown())
                m_index.setLease(key, lease.id, state.position.value);
        }
    }
    if (wasRunningOut != lease.clock.isRunningOut() || firstKey != lease.firstKey)
        announce(true);
}

// --- keeping them alive ---

void LeaseBoard::setHeld(qint64 id, bool held)
{
    announce(false);
    if (!held)
        m_held.erase(id);
    if (!held || isHeld(id))
        return;
    m_held[id] = m_leases.keepAlive(id);
    connect(m_held[id].get(), &LeaseKeepAlive::ended, this, [this, id](const Error &error) {
        m_held[id].release()->deleteLater();
        setHeld(id, false);
        emit holdEnded(id, error);
    });
}

} // namespace etcdscope
