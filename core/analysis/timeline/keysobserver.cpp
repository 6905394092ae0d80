// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/keysobserver.h"

#include "core/analysis/timeline/timeline.h"
#include "core/base/steadytime.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/feed/livefeed.h"
#include "core/store/leases.h"

#include <QDateTime>
#include <QString>

#include <algorithm>
#include <cstddef>
#include <utility>

namespace etcdscope {

namespace {

// A burst needs this much more in five seconds than a multiple of the usual amount; see SurgeDetector.
constexpr ChangeAmount minBurst{.count = 100, .weight = 1024 * 1024}; // writes, bytes
constexpr ChangeAmount minLastingBurst{.count = 20, .weight = 200 * 1024};
constexpr qint64 minEndedLeases = 5;

constexpr size_t maxUncountedRevisions = 500'000; // limits m_written to 8 MB
// After a pause of this many ms between ticks, as after sleep, changes arrive in a batch and count as late.
constexpr qint64 maxTickGap = 3'000;

TimelineEvent eventOfSurge(TimelineEvent::Kind kind, const Surge &surge, const FolderTally::Share &share)
{
    return {.kind = kind,
            .source = TimelineEvent::Source::Watch,
            .earliest = surge.changes.begin.earliest,
            .latest = surge.changes.begin.latest,
            .end = surge.changes.end,
            .isOngoing = surge.isOngoing,
            .firstRevision = surge.changes.firstRevision,
            .lastRevision = surge.changes.lastRevision,
            .key = share.folder,
            .isFolder = true,
            .count = share.amount.count,
            .formerWords = surge.hasBecomeUsual ? QStringLiteral("usual") : QString()};
}

} // namespace

KeysObserver::KeysObserver(KeySpace &keys, Timeline &timeline, bool isMain)
    : m_keys(keys)
    , m_timeline(timeline)
    , m_isMain(isMain)
    , m_queue(keys.index())
    , m_ownWrites(keys.index().separator())
    , m_rangeDeletions(keys.index().separator())
    , m_puts(
          minBurst, keys.index().separator(), [this](const Surge &surge) { publishBurst(surge); },
          minLastingBurst)
    , m_deletes({RangeDeletions::minKeys, minEndedLeases}, keys.index().separator(),
                [this](const Surge &surge) { updateDeletionSurge(surge); })
    , m_apps(keys, [this](TimelineEvent &event) { publishAppEvent(event); })
    , m_tickedAt(steadyNow())
    , m_wasWatched(keys.feed().state() == LiveFeed::State::Live)
    , m_countedAfter(keys.feed().position().value)
{
    const LiveFeed &feed = keys.feed();
    connect(&feed, &LiveFeed::changesTaken, this, &KeysObserver::queueChanges);
    connect(&feed, &LiveFeed::historyReplaced, this, &KeysObserver::forgetHistory);
    connect(&feed, &LiveFeed::stateChanged, this,
            [this] { m_wasWatched = m_wasWatched && m_keys.feed().state() == LiveFeed::State::Live; });
    connect(&feed, &LiveFeed::stateChanged, this, &KeysObserver::updateMissedChangesEvent);

    const auto skipEarlierRuns = [this] {
        for (const auto &[id, run] : m_keys.journal().runs())
            m_ownWrites.skipEarlierRun(run);
    };
    skipEarlierRuns();
    connect(&keys.journal(), &Journal::restored, this, skipEarlierRuns);
    connect(&keys.journal(), &Journal::added, this, [this](quint64 id) {
        if (const JournalRun *const run = m_keys.journal().find(id)) {
            m_ownWrites.markRunGrown(*run, run->time);
            addOwnRevision(run->summary().position.value);
        }
    });
}

void KeysObserver::addOwnRevision(qint64 revision)
{
    constexpr size_t maxOwnRevisions = 20'000;
    m_ownRevisions.insert(revision);
    if (m_ownRevisions.size() > maxOwnRevisions)
        m_ownRevisions.erase(m_ownRevisions.begin());
}

void KeysObserver::queueChanges(const WatchedChanges &changes)
{
    constexpr size_t maxWaiting = 4'000; // queued revisions; beyond this, the oldest are processed at once
    const qint64 steady = steadyNow();
    const bool isLate = m_keys.feed().state() != LiveFeed::State::Live || steady - m_tickedAt > maxTickGap ||
                        steady < m_lateUntil;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    m_queue.add(changes, now, isLate);
    m_apps.addChanges(changes, now, isLate);
    while (m_queue.pending().size() > maxWaiting)
        processOldestRevision();
}

void KeysObserver::updateMissedChangesEvent()
{
    using enum LiveFeed::State;
    const LiveFeed &feed = m_keys.feed();
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    if (!m_missed && !feed.isOverloaded())
        return;
    if (!m_missed) {
        // The feed notices a lag only at the next status poll, so it may have begun this many ms earlier.
        constexpr qint64 reportInterval = 4'000;
        m_missed = TimelineEvent{.kind = TimelineEvent::Kind::ChangesMissed,
                                 .source = TimelineEvent::Source::Watch,
                                 .earliest = now - feed.staleFor() - reportInterval,
                                 .latest = now - feed.staleFor(),
                                 .end = now,
                                 .firstRevision = feed.position().value + 1};
    }
    m_missed->isOngoing = feed.state() == Comparing || feed.state() == Reconnecting;
    // Extend the event over the revisions that polling has skipped. After a restore the feed's revision is 0,
    // which must not shorten the event.
    if (m_missed->isOngoing && feed.position().value > m_missed->lastRevision) {
        m_missed->end = now;
        m_missed->lastRevision = std::max(feed.position().value, m_missed->firstRevision);
        m_missed->count = m_missed->lastRevision - m_missed->firstRevision + 1;
    }
    publish(*m_missed);
    if (!m_missed->isOngoing)
        m_missed.reset();
}

void KeysObserver::processOldestRevision()
{
    RevisionChanges changes = std::move(m_queue.pending().front());
    m_queue.pending().pop_front();
    changes.setTimesFrom(m_keys.feed().clock());
    if (m_written.size() >= maxUncountedRevisions)
        resetWrittenBytes();
    m_written.push_back({changes.revision, changes.bytes});
    if (!changes.deletedNamespaces.isEmpty() && m_keys.store().features().history)
        publishDeletedNamespaces(changes);
    if (m_ownRevisions.contains(changes.revision)) {
        m_ownWrites.addWatchedRevision(changes);
        return;
    }
    if (changes.puts > 0)
        m_puts.add(changes, {changes.puts, changes.bytes});
    const bool isLarge = changes.deletes >= RangeDeletions::minKeys;
    if (isLarge && changes.times.latest > 0)
        publish(m_rangeDeletions.add(changes));
    if (const ChangeAmount rest{isLarge ? 0 : changes.deletes, changes.lease != 0 ? 1 : 0};
        rest.count + rest.weight > 0)
        m_deletes.add(changes, rest);
}

void KeysObserver::tick(qint64 now, qint64 undecidedSince)
{
    const qint64 steady = steadyNow();
    if (steady - std::exchange(m_tickedAt, steady) > maxTickGap) {
        m_lateUntil = steady + maxTickGap;
        m_wasWatched = false;
    }
    const bool wasWatched = std::exchange(m_wasWatched, m_keys.feed().state() == LiveFeed::State::Live);
    const auto publishOwn = [this](TimelineEvent &event) { publish(event); };

    m_ownWrites.flush(now, publishOwn);
    // Process the changes whose author is settled, and those from the "future" after the clock was set back.
    while (!m_queue.pending().empty() &&
           (m_queue.pending().front().arrived < undecidedSince || m_queue.pending().front().arrived > now))
        processOldestRevision();
    m_ownWrites.flush(now, publishOwn);
    m_apps.publishQueuedEvents();
    m_puts.tick(now, wasWatched);
    m_deletes.tick(now, wasWatched);
    countEndedLeasesOfSurge(now);

    const KeyRange everything =
        m_keys.store().features().explicitDirectories ? KeyRange::prefix("/") : KeyRange::all();
    if (!wasWatched || !m_isMain || !m_keys.feed().ranges().covers(everything))
        return resetWrittenBytes();
    addChartBoundary();
    addWrittenBytesToChart();
}

void KeysObserver::resetWrittenBytes()
{
    m_cuts.clear();
    m_written.clear();
    m_countedAfter = m_keys.feed().position().value;
}

/// Adds a boundary between two points of the WrittenBytes chart, at a linearizable read that has returned the
/// store's revision. Counting bytes by arrival time would make a stalled watch look like an idle cluster.
void KeysObserver::addChartBoundary()
{
    constexpr qint64 maxDoubt = 1'000;
    constexpr qint64 minSpan = 2'500;
    constexpr size_t maxCuts = 1'000;
    const std::vector<RevisionClock::Mark> &marks = m_keys.feed().clock().marks();
    if (marks.empty())
        return;
    const qint64 time = marks.back().notBeyondAt;
    const RevisionClock::Mark &mark =
        *std::ranges::lower_bound(marks, time, {}, &RevisionClock::Mark::notBeyondAt);
    if (!m_cuts.empty() && (time < m_cuts.back().time || m_cuts.size() >= maxCuts))
        m_cuts.clear(); // start over: the clock was set back, or the watch lags too far
    if (mark.seenBy - time <= maxDoubt && mark.revision >= m_countedAfter &&
        (m_cuts.empty() || time - m_cuts.back().time >= minSpan))
        m_cuts.push_back({time, mark.revision});
}

void KeysObserver::addWrittenBytesToChart()
{
    const qint64 judged =
        m_queue.pending().empty() ? m_keys.feed().position().value : m_queue.pending().front().revision - 1;
    for (; m_cuts.size() >= 2 && m_cuts[1].revision <= judged; m_cuts.pop_front()) {
        const Cut &from = m_cuts[0];
        const Cut &to = m_cuts[1];
        qint64 bytes = 0;
        for (; !m_written.empty() && m_written.front().revision <= to.revision; m_written.pop_front())
            bytes += m_written.front().revision > from.revision ? m_written.front().bytes : 0;
        m_countedAfter = to.revision;
        m_timeline.addChartPoint(TimelineChart::Kind::WrittenBytes, {}, {from.time, to.time},
                                 double(bytes) * 1'000 / double(to.time - from.time));
    }
}

void KeysObserver::publishBurst(const Surge &surge)
{
    constexpr qint64 minWrites = 10; // a surge of fewer writes gets no Burst event, however large the values
    if (std::exchange(m_burstNumber, surge.number) != surge.number)
        m_burstId = 0;
    if (surge.changes.folders.total().count < minWrites)
        return;
    const FolderTally::Share share = surge.changes.folders.dominantFolder(
        surge.isHighCount ? &ChangeAmount::count : &ChangeAmount::weight);
    TimelineEvent event = eventOfSurge(TimelineEvent::Kind::Burst, surge, share);
    event.id = m_burstId;
    event.bytes = share.amount.weight;
    publish(event);
    m_burstId = event.id;
}

void KeysObserver::updateDeletionSurge(const Surge &surge)
{
    if (m_deletions.empty() || m_deletions.back().surge.number != surge.number)
        m_deletions.push_back({surge});
    else
        m_deletions.back().surge = surge;
    // If the deleted keys had many different leases, wait until countEndedLeasesOfSurge() knows whether these
    // have ended. That decides whether the event is LeasesEnded or LargeDeletion.
    Deletions &deletions = m_deletions.back();
    if (deletions.eventId != 0 || qint64(surge.changes.leases.size()) < minEndedLeases || !m_keys.leases() ||
        surge.changes.leases.size() == deletions.askedLeases)
        publishDeletions(deletions);
}

/// Finds out which leases of a surge of deletions have ended, with one request that lists all leases.
void KeysObserver::countEndedLeasesOfSurge(qint64 now)
{
    constexpr qint64 minInterval = 4'500;
    const auto needsCheck = [this](const Deletions &deletions) {
        const size_t leases = deletions.surge.changes.leases.size();
        return m_keys.leases() && qint64(leases) >= minEndedLeases && leases > deletions.askedLeases;
    };
    if (m_leaseCheck.isActive())
        return;
    std::erase_if(m_deletions,
                  [&](const Deletions &one) { return !one.surge.isOngoing && !needsCheck(one); });
    const auto next = std::ranges::find_if(m_deletions, needsCheck);
    if (next == m_deletions.end() || (now >= m_leasesAskedAt && now - m_leasesAskedAt < minInterval))
        return;
    m_leasesAskedAt = now;
    m_leaseCheck = m_keys.leases()->list();
    m_leaseCheck.then(
        this, [this, place = size_t(next - m_deletions.begin()),
               asked = next->surge.changes.leases](const Result<std::vector<qint64>> &existing) {
            Deletions &deletions = m_deletions[place];
            deletions.askedLeases = asked.size();
            if (existing) {
                deletions.endedLeases =
                    qint64(asked.size()) -
                    std::ranges::count_if(*existing, [&asked](qint64 id) { return asked.contains(id); });
            }
            publishDeletions(deletions);
        });
}

void KeysObserver::publishDeletions(Deletions &deletions)
{
    using enum TimelineEvent::Kind;
    const Surge &surge = deletions.surge;
    const ChangeAmount total = surge.changes.folders.total();
    // Report LeasesEnded only if ended leases explain the surge. A few may end by chance while a client
    // deletes many keys.
    const bool isOfLeases = deletions.endedLeases >= minEndedLeases &&
                            (!surge.isHighCount || 2 * surge.changes.leasedCount >= total.count) &&
                            2 * deletions.endedLeases >= qint64(deletions.askedLeases);
    if (!isOfLeases && !surge.isHighCount && deletions.eventId == 0)
        return;
    TimelineEvent event = eventOfSurge(
        isOfLeases ? LeasesEnded : LargeDeletion, surge,
        surge.changes.folders.dominantFolder(isOfLeases ? &ChangeAmount::weight : &ChangeAmount::count));
    event.id = deletions.eventId;
    if (isOfLeases) {
        event.count = deletions.endedLeases;
        if (surge.changes.leases.size() == ChangeStretch::maxLeases)
            event.words = QStringLiteral("more");
    }
    publish(event);
    deletions.eventId = event.id;
}

void KeysObserver::publishDeletedNamespaces(const RevisionChanges &changes)
{
    // Skip a duplicate: a session that starts from cached keys replays revisions that were already recorded.
    if (std::ranges::any_of(m_timeline.events(), [&changes](const TimelineEvent &event) {
            return event.kind == TimelineEvent::Kind::NamespaceDeleted &&
                   event.firstRevision == changes.revision;
        }))
        return;
    const bool isOwn = m_ownRevisions.contains(changes.revision);
    for (const QByteArray &key : changes.deletedNamespaces) {
        TimelineEvent event{.kind = TimelineEvent::Kind::NamespaceDeleted,
                            .source = isOwn ? TimelineEvent::Source::You : TimelineEvent::Source::Watch,
                            .earliest = changes.times.earliest,
                            .latest = changes.times.latest > 0 ? changes.times.latest : changes.arrived,
                            .firstRevision = changes.revision,
                            .lastRevision = changes.revision,
                            .key = key};
        publish(event);
    }
}

/// Skips an event that the timeline has already: a session that starts from cached keys replays revisions.
void KeysObserver::publishAppEvent(TimelineEvent &event)
{
    const auto isSame = [&event](const TimelineEvent &one) {
        return one.kind == event.kind && one.firstRevision == event.firstRevision && one.key == event.key;
    };
    if (event.id != 0 || std::ranges::none_of(m_timeline.events(), isSame))
        publish(event);
}

void KeysObserver::publish(TimelineEvent &event)
{
    TimelineEvent shown = event;
    if (!m_isMain || !m_hasRevisions)
        shown.firstRevision = shown.lastRevision = 0;
    if (event.id == 0)
        event.id = m_timeline.add(std::move(shown));
    else
        m_timeline.update(shown);
}

/// Ends all open events after a restore. RevisionClock is already cleared by then, so the queued changes are
/// dated by their arrival time.
void KeysObserver::forgetHistory()
{
    m_hasRevisions = false;
    m_ownWrites.flush(QDateTime::currentMSecsSinceEpoch(), [this](TimelineEvent &event) { publish(event); });
    while (!m_queue.pending().empty())
        processOldestRevision();
    m_apps.forgetHistory();
    m_puts.finish();
    m_deletes.finish();
    m_hasRevisions = true;
    m_leaseCheck.cancel();
    m_deletions.clear();
    m_ownRevisions.clear();
    m_ownWrites.closeOpenEvents();
    m_rangeDeletions.clear();
}

} // namespace etcdscope
