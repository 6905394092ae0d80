// SPDX-License-Identifier: Apache-2.0
#include "core/coordination/lockobserver.h"

#include "core/base/steadytime.h"
#include "core/coordination/ttlleaderkeys.h"

#include <QDateTime>
#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// When the holder took the lock, in milliseconds since 1970; 0 if that was not seen. It holds from the
/// creation of its key, or from the deletion of the last key before it. `seen` has the changes by key, oldest
/// first.
qint64 timeOfTaking(const ObservedLock &lock,
                    const std::multimap<QByteArray, const SeenChanges::Change *> &seen)
{
    const Contender &holder = lock.queue[0].contender;
    const bool hasQueue = lock.recipe() == LockRecipe::Etcd;
    if (!hasQueue && holder.createRevision != holder.modRevision)
        return 0; // such a key may have changed hands
    const QByteArray place = hasQueue ? holder.key.left(holder.key.lastIndexOf('/') + 1) : holder.key;
    qint64 time = 0;
    for (auto first = seen.lower_bound(place); first != seen.end() && first->first.startsWith(place);) {
        const auto end = seen.upper_bound(first->first);
        const bool isQueued = std::ranges::any_of(
            lock.queue, [&](const LockTurn &turn) { return turn.contender.key == first->first; });
        const SeenChanges::Change &last = *std::prev(end)->second;
        // A later contender was seen to come and to go.
        const bool cameBefore = first->second->revision < holder.createRevision || std::next(first) == end;
        if (hasQueue && !isQueued && cameBefore && last.revision > holder.createRevision)
            time = std::max(time, last.time);
        for (; first != end; ++first) {
            if (first->second->revision == holder.createRevision)
                time = std::max(time, first->second->time);
        }
    }
    return time;
}

} // namespace

LockObserver::LockObserver(Locks &locks, KeySpace &keys)
    : m_feed(keys.feed())
    , m_ttlLeaderKeys(std::make_unique<TtlLeaderKeys>(keys.store(), keys.index()))
{
    add(locks);
    if (Locks *candidacies = locks.candidacies())
        add(*candidacies);
    add(*m_ttlLeaderKeys);
    connect(&m_feed, &LiveFeed::stateChanged, this, [this] {
        if (m_isStarted && !m_since.isValid())
            m_since = m_feed.position();
    });
}

LockObserver::LockObserver(KeySpace &keys, LeaseLocks &claims, const LeaseBoard &leases)
    : m_feed(keys.feed())
    , m_keys(&keys)
    , m_claims(&claims)
    , m_leases(&leases)
{
    for (const LockRecipe recipe :
         {LockRecipe::Etcd, LockRecipe::SingleKey, LockRecipe::Kubernetes, LockRecipe::LeaderKey}) {
        IndexedLocks &locks =
            *m_indexed.emplace_back(std::make_unique<IndexedLocks>(recipe, keys.store(), claims));
        keys.index().addListener(locks);
        m_furtherIndex.addListener(locks);
        add(locks);
    }
    m_furtherLeases = std::make_unique<LeaseFinder>(nullptr, keys.store(), m_furtherIndex);
    for (const LeaseFinder *finder : {&leases.finder(), &std::as_const(*m_furtherLeases)}) {
        connect(finder, &LeaseFinder::leaseSearchFinished, this, [this] {
            refresh();
            emit changed();
        });
    }
    connect(&keys.feed(), &LiveFeed::stateChanged, this, [this] {
        m_liveSince = m_feed.state() == LiveFeed::State::Live ? steadyNow() : 0;
        m_liveFrom = m_feed.position();
        if (!m_isStarted)
            return;
        if (!m_since.isValid())
            m_since = m_feed.position();
        if (m_feed.state() == LiveFeed::State::Live) {
            loadPrefixes();
            refresh();
        }
        emit changed();
    });
}

LockObserver::~LockObserver()
{
    for (const auto &locks : m_indexed)
        m_keys->index().removeListener(*locks);
}

LockObserver::Source &LockObserver::add(Locks &locks)
{
    Source &source = m_sources.emplace_back();
    source.board = std::make_unique<LockBoard>(locks);
    connect(source.board.get(), &LockBoard::changed, this, [this, &source] { merge(source); });
    connect(source.board.get(), &LockBoard::claimChanged, this,
            [this, &source](LockClaim *claim) { claimChanged(*source.board, *claim); });
    if (m_isStarted)
        source.board->start();
    return source;
}

void LockObserver::start()
{
    if (std::exchange(m_isStarted, true))
        return;
    m_since = m_feed.position();
    if (m_keys)
        loadPrefixes();
    std::ranges::for_each(boards(), &LockBoard::start);
}

void LockObserver::refresh()
{
    if (!m_isStarted)
        return;
    std::ranges::for_each(boards(), &LockBoard::refresh);
    if (m_furtherFeed && m_furtherFeed->state() == LiveFeed::State::Failed)
        m_furtherFeed->refresh();
}

void LockObserver::setPaused(bool isPaused)
{
    for (Source &source : m_sources) {
        const LockRecipe recipe = source.board->locks().recipe();
        const bool isReadOften = !m_keys || recipe == LockRecipe::Kubernetes || isLeaderKey(recipe);
        source.isPaused = isPaused && isReadOften && source.board->claims().empty();
        source.hasGap |= source.isPaused;
        source.board->setPaused(source.isPaused);
    }
}

void LockObserver::reconnect()
{
    for (const Source &source : m_sources)
        source.board->locks().reconnect();
    if (m_claims)
        m_claims->reconnect();
    if (m_furtherFeed)
        m_furtherFeed->reconnect();
}

std::vector<LockBoard *> LockObserver::boards() const
{
    std::vector<LockBoard *> boards;
    for (const Source &source : m_sources)
        boards.push_back(source.board.get());
    return boards;
}

std::optional<Error> LockObserver::error() const
{
    for (const Source &source : m_sources) {
        if (source.board->error())
            return source.board->error();
    }
    if (!m_furtherFeed)
        return std::nullopt;
    if (!m_furtherFeed->refused().isEmpty())
        return Error{.kind = ErrorKind::PermissionDenied, .fate = RequestFate::Answered};
    return m_furtherFeed->state() == LiveFeed::State::Live ? std::nullopt : m_furtherFeed->lastError();
}

bool LockObserver::isRead() const
{
    const auto isFinding = [](const LeaseFinder &finder) {
        return finder.state() == LeaseFinder::State::Finding;
    };
    return std::ranges::all_of(m_sources, &Source::wasRead) &&
           (!m_leases || !isFinding(m_leases->finder())) &&
           (!m_furtherFeed || (m_furtherFeed->isComplete() && !isFinding(*m_furtherLeases)));
}

// --- prefixes ---

void LockObserver::setPrefixes(const QByteArrayList &prefixes)
{
    m_prefixes = prefixes;
    if (!m_keys)
        addBoardsForPrefixes();
    else if (m_isStarted)
        loadPrefixes();
    emit changed();
}

void LockObserver::addBoardsForPrefixes()
{
    std::map<QByteArray, std::unique_ptr<Locks>> wanted; // a prefix comes before the prefixes below it
    for (const QByteArray &prefix : std::as_const(m_prefixes)) {
        if (auto locks = m_sources.front().board->locks().below(prefix))
            wanted.try_emplace(locks->place({}), std::move(locks));
    }
    m_sources.remove_if([&](const Source &source) {
        if (!source.locks || wanted.contains(source.locks->place({})) || !source.board->claims().empty())
            return false;
        std::erase_if(m_locks, [&source](const auto &one) { return one.second.board == source.board.get(); });
        return true;
    });
    for (auto &one : wanted) {
        const auto covers = [&one](const Source &source) {
            return canJoin(source.board->locks().recipe()) &&
                   (one.first + '/').startsWith(source.board->locks().place({}) + '/');
        };
        if (std::ranges::any_of(m_sources, covers))
            continue;
        Source &source = add(*one.second);
        source.locks = std::move(one.second);
    }
}

/// The locks of this session are followed too, wherever they lie.
void LockObserver::loadPrefixes()
{
    const LiveFeed &feed = m_keys->feed();
    std::vector<KeyRange> wanted;
    for (const QByteArray &prefix : std::as_const(m_prefixes)) {
        if (feed.mode() == LoadMode::OnDemand || !feed.ranges().covers(KeyRange::prefix(prefix)))
            wanted.push_back(KeyRange::prefix(prefix));
    }
    for (const LockBoard *board : boards()) {
        for (const LockClaim *claim : board->claims()) {
            const QByteArray place = board->locks().place(claim->name());
            const KeyRange range = board->locks().recipe() == LockRecipe::Etcd ? KeyRange::prefix(place + '/')
                                                                               : KeyRange::single(place);
            if (!feed.ranges().covers(range))
                wanted.push_back(range);
        }
    }
    const KeyRanges ranges(std::move(wanted));
    if (ranges == (m_furtherFeed ? m_furtherFeed->ranges().with(m_furtherFeed->refused()) : KeyRanges()))
        return;

    m_furtherFeed.reset();
    m_furtherIndex.clear();
    const KeyRanges seen = ranges.with(feed.ranges());
    for (const auto &locks : m_indexed)
        locks->keepWithin(seen);
    // A lock that is out of sight was not let go.
    std::erase_if(m_locks, [&seen](const auto &one) {
        return !one.second.queue.empty() && !seen.contains(one.second.queue.back().contender.key);
    });
    if (ranges.isEmpty())
        return;
    m_furtherFeed = std::make_unique<LiveFeed>(m_keys->store(), m_furtherIndex);
    connect(m_furtherFeed.get(), &LiveFeed::stateChanged, this, &LockObserver::changed, Qt::QueuedConnection);
    m_furtherFeed->start(ranges);
}

// --- locks ---

QByteArray LockObserver::idOf(const Locks &locks, const QByteArray &name)
{
    return locks.place(name).append('\0').append(char(locks.recipe()));
}

QByteArray LockObserver::lockOf(const Entry &entry) const
{
    if (m_ttlLeaderKeys && hasLeaderKeyName(entry.key))
        return entry.timeToLive && isLeaderName(entry.value) ? idOf(*m_ttlLeaderKeys, entry.key)
                                                             : QByteArray();
    const QByteArray directory = entry.key.left(entry.key.lastIndexOf('/'));
    for (const LockBoard *board : boards()) {
        const Locks &locks = board->locks();
        const QByteArray prefix = locks.place({});
        if (m_keys && likelyRecipeOf(entry.key, entry.lease.idIfKnown(), entry.value) == locks.recipe())
            return idOf(locks,
                        locks.recipe() == LockRecipe::Etcd ? directory : entry.key.sliced(prefix.size()));
        if (!m_keys && directory.startsWith(prefix + '/') && hasShapeOf(locks.recipe(), entry.key, 0))
            return idOf(locks, directory.sliced(prefix.size() + 1));
    }
    return {};
}

ObservedLock &LockObserver::lockAt(LockBoard &board, const QByteArray &name)
{
    ObservedLock &lock = m_locks[idOf(board.locks(), name)];
    if (!lock.board) {
        lock.board = &board;
        lock.name = name;
    }
    return lock;
}

void LockObserver::merge(Source &source)
{
    LockBoard &board = *source.board;
    if (!board.error()) {
        const qint64 began = steadyNow();
        for (const LockQueue &queue : board.queues())
            update(lockAt(board, queue.name), queue.contenders, source);
        for (auto &[id, lock] : m_locks) {
            if (lock.board == &board && !lock.queue.empty() &&
                !std::ranges::binary_search(board.queues(), lock.name, {}, &LockQueue::name))
                update(lock, {}, source);
        }
        if (m_keys) // at each reading, because etcd 3.7 tells the leases of older keys only later
            dateHolders(board, began);
        source.wasRead = true;
        source.hasGap = source.isPaused;
        forgetOldest();
    }
    emit changed();
}

/// Dates the holders that were first read `since` this moment by when the feed saw their keys change, which
/// it does also before start().
void LockObserver::dateHolders(const LockBoard &board, qint64 since)
{
    std::multimap<QByteArray, const SeenChanges::Change *> seen;
    for (auto &[id, lock] : m_locks) {
        if (lock.board != &board || lock.queue.empty() || !lock.queue[0].wasThereBefore ||
            lock.queue[0].joinedAt < since)
            continue;
        for (size_t i = seen.size(); i < m_feed.seen().all().size(); ++i)
            seen.emplace(m_feed.seen().all()[i].key, &m_feed.seen().all()[i]);
        LockTurn &turn = lock.queue[0];
        if (const qint64 time = timeOfTaking(lock, seen); time > 0) {
            turn.joinedAt = turn.heldSince =
                steadyNow() - std::max<qint64>(QDateTime::currentMSecsSinceEpoch() - time, 0);
            turn.wasThereBefore = false;
        } else if (const std::optional<qint64> moment = seenHoldingSince(lock)) {
            turn.joinedAt = turn.heldSince = *moment;
        }
    }
}

/// For a holder that was not seen to take the lock: since when the feed would have seen that.
std::optional<qint64> LockObserver::seenHoldingSince(const ObservedLock &lock) const
{
    const Contender &holder = lock.queue[0].contender;
    if (m_liveSince == 0 || holder.createRevision > m_liveFrom.value || !m_feed.ranges().contains(holder.key))
        return std::nullopt;
    if (lock.recipe() != LockRecipe::Etcd) // a key that was rewritten may have changed hands
        return holder.modRevision <= m_liveFrom.value ? std::optional(m_liveSince) : std::nullopt;
    // The holder before it may have left among the changes that the feed no longer remembers.
    const auto &seen = m_feed.seen().all();
    if (seen.empty() || m_feed.changesSeen() <= qint64(seen.size()))
        return m_liveSince;
    const qint64 age = std::max<qint64>(QDateTime::currentMSecsSinceEpoch() - seen.front().time, 0);
    return std::max(m_liveSince, steadyNow() - age);
}

void LockObserver::update(ObservedLock &lock, const std::vector<Contender> &contenders, const Source &source)
{
    const qint64 now = steadyNow();
    const bool wasRead = source.wasRead;
    lock.update(contenders, now, [this, wasRead, &source, &lock](const Contender &contender) {
        if (source.hasGap)
            return true;
        if (lock.recipe() == LockRecipe::TtlLeaderKey) // its key may be loaded after the first reading
            return !wasRead || !m_since.isValid() || contender.createRevision <= m_since.value;
        return m_keys ? !m_since.isValid() || contender.modRevision <= m_since.value : !wasRead;
    });
    if (lock.former.empty() || lock.former.back().leftAt != now)
        return;
    if (source.hasGap)
        return lock.former.clear();
    // An expiry looks like any other deletion, except that the time was up.
    LockTurn &last = lock.former.back();
    if (!m_leases)
        last.hasExpired = last.expires != 0 && last.expires - 1'000 <= now;
    else if (const KnownLease *lease = m_leases->find(last.contender.lease))
        last.hasExpired = lease->clock.wasAtItsEnd(now);
}

void LockObserver::claimChanged(LockBoard &board, LockClaim &claim)
{
    ObservedLock &lock = lockAt(board, claim.name());
    if (lock.queue.empty())
        lock.isElection = lock.recipe() == LockRecipe::InOrderElection ||
                          (lock.recipe() == LockRecipe::Etcd && !claim.token().isEmpty());
    if (claim.state() != LockClaim::State::Waiting && claim.state() != LockClaim::State::Held) {
        lock.givenUp += claim.key() + claim.token();
        board.dismiss(&claim);
        emit claimEnded(lock, claim);
        forgetOldest();
    }
    if (m_keys)
        loadPrefixes();
    emit changed();
}

void LockObserver::forgetOldest()
{
    std::vector<qint64> ends;
    for (const auto &[id, lock] : m_locks) {
        if (lock.queue.empty() && !lock.former.empty())
            ends.push_back(lock.former.back().leftAt);
    }
    std::ranges::sort(ends, std::greater());
    const qint64 oldest = ends.size() > mostLetGo ? ends[mostLetGo - 1] : 0;
    std::erase_if(m_locks, [oldest](const auto &one) {
        const ObservedLock &lock = one.second;
        return lock.queue.empty() && (lock.former.empty() || lock.former.back().leftAt < oldest) &&
               !lock.claim();
    });
}

void LockObserver::clearLetGo()
{
    std::erase_if(m_locks, [](const auto &one) { return one.second.queue.empty() && !one.second.claim(); });
    emit changed();
}

} // namespace etcdscope
