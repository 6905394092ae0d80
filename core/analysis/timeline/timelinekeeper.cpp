// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/timelinekeeper.h"

#include "core/analysis/timeline/clusterobserver.h"
#include "core/analysis/timeline/samehistory.h"
#include "core/analysis/timeline/timelinestore.h"
#include "core/cluster/health/polling/storepulse.h"
#include "core/edit/writes/keyspace.h"
#include "core/keys/feed/livefeed.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

SavedTimeline::Counter counterOf(const KeyStore &store)
{
    return store.api() == Api::V2 ? SavedTimeline::Counter::V2Index : SavedTimeline::Counter::V3Revision;
}

} // namespace

TimelineKeeper::EventRevisions TimelineKeeper::Earlier::revisionsOf(quint64 id) const
{
    return id >= firstId && id - firstId < revisions.size() ? revisions[id - firstId] : EventRevisions();
}

TimelineKeeper::TimelineKeeper(TimelineStore &store, Timeline &timeline, ClusterObserver &observer,
                               KeySpace &keys)
    : m_store(store)
    , m_timeline(timeline)
    , m_observer(observer)
    , m_keys(keys)
{
    connect(&store, &TimelineStore::opened, this, &TimelineKeeper::load);
    connect(&store, &TimelineStore::tookOverAsFileWriter, this, &TimelineKeeper::addPreviousWritersEvents);
    connect(&keys.feed(), &LiveFeed::stateChanged, this, &TimelineKeeper::checkForRestoreSinceSave);
    connect(&m_timer, &QTimer::timeout, this, &TimelineKeeper::saveIfDue);
    m_timer.start(60'000);
    m_nextSave.setSingleShot(true);
    connect(&m_nextSave, &QTimer::timeout, this, &TimelineKeeper::saveWhenReady);
    connect(&keys.feed(), &LiveFeed::positionChanged, this, &TimelineKeeper::scheduleSave);
    connect(&store, &TimelineStore::tookOverAsFileWriter, this, [this] { m_nextSave.start(0); });
    store.open();
}

TimelineKeeper::~TimelineKeeper()
{
    save();
}

void TimelineKeeper::load(SavedTimeline &saved)
{
    // Ignore revisions saved with the other API. Comparing v2 and v3 counters would look like a restore.
    if (saved.counter != SavedTimeline::Counter::Unknown && saved.counter != counterOf(m_keys.store())) {
        saved.witness = {};
        saved.cluster.revision = 0;
    }
    Earlier earlier{
        .witness = std::move(saved.witness), .marks = std::move(saved.marks), .revisions = {}, .firstId = 0};
    earlier.revisions.reserve(saved.contents.events.size());
    for (TimelineEvent &event : saved.contents.events) {
        earlier.revisions.push_back(
            {std::exchange(event.firstRevision, 0), std::exchange(event.lastRevision, 0)});
    }
    earlier.firstId = m_observer.continueEarlierSession(std::move(saved.cluster), std::move(saved.contents));
    if (earlier.witness.revision > 0)
        m_earlier = std::move(earlier);
    m_knownUntil = saved.savedAt;
    m_loadedAt = QDateTime::currentMSecsSinceEpoch();
    m_isLoaded = true;
    emit savedTimelineLoaded();
    checkForRestoreSinceSave();
}

/// Called when this tab takes over saving the file from another tab. Copies only the events that this tab
/// cannot have seen: the other tab's own writes and actions, and watch events from before this tab's load.
void TimelineKeeper::addPreviousWritersEvents(const SavedTimeline &saved)
{
    using enum TimelineEvent::Kind;
    for (TimelineEvent event : saved.contents.events) {
        const bool isOnlyTheirs = event.kind == OwnWrites || event.kind == OwnAction ||
                                  (event.source == TimelineEvent::Source::Watch && event.latest < m_loadedAt);
        if (event.latest <= m_knownUntil || !isOnlyTheirs)
            continue;
        event.isOngoing = false;
        event.firstRevision = event.lastRevision = 0; // the saved revisions may predate a restore
        m_timeline.add(std::move(event));
    }
}

void TimelineKeeper::dropEarlierRevisions()
{
    m_check.cancel();
    m_earlier.reset();
}

/// Checks whether the cluster was restored since the file was saved. This waits until the feed is live or
/// polls, because until then the feed may still clear its RevisionClock.
void TimelineKeeper::checkForRestoreSinceSave()
{
    const LiveFeed &feed = m_keys.feed();
    if (!m_earlier || m_check.isActive() || (feed.state() != LiveFeed::State::Live && !feed.isPolling()))
        return;
    const HistoryWitness &witness = m_earlier->witness;
    const bool isOtherCluster =
        witness.clusterId != 0 && feed.clusterId() != 0 && witness.clusterId != feed.clusterId();
    m_check = isOtherCluster ? answered<bool>(false)
                             : isSameHistory(m_keys.store(), witness, feed.readableKey(), this);
    m_check.then(this, [this](const Result<bool> &isSame) {
        if (isSame)
            applyRestoreCheck(*isSame);
        else if (!isSame.error().mayPass())
            m_earlier.reset();
    });
}

void TimelineKeeper::applyRestoreCheck(bool isSame)
{
    const Earlier earlier = *std::exchange(m_earlier, std::nullopt);
    if (!isSame)
        return emit clusterRestoredOrReplaced(earlier.witness);
    m_keys.feed().clock().addEarlierMarks(earlier.marks);
    m_timeline.changeEvents([&earlier](TimelineEvent &event) {
        if (const EventRevisions revisions = earlier.revisionsOf(event.id);
            revisions.first != 0 || revisions.last != 0) {
            event.firstRevision = revisions.first;
            event.lastRevision = revisions.last;
        }
    });
}

/// Schedules a save after a new revision. The file is rewritten as a whole, so the delay grows with its size.
void TimelineKeeper::scheduleSave()
{
    const qint64 revision = m_keys.feed().position().value; // a polling feed may repeat a revision
    if (std::exchange(m_lastRevision, revision) == revision || m_nextSave.isActive())
        return;
    size_t samples = m_keys.feed().clock().marks().size() + m_timeline.events().size();
    for (const TimelineContents::Series &series : m_timeline.contents().series)
        samples += series.line.points.size();
    // 1 ms of delay per event, mark or point.
    m_nextSave.start(int(std::clamp<size_t>(samples, 5'000, 60'000)));
}

void TimelineKeeper::saveWhenReady()
{
    if (!m_isLoaded || m_check.isActive())
        m_nextSave.start(100);
    else
        save();
}

void TimelineKeeper::saveIfDue()
{
    checkForRestoreSinceSave();
    const qint64 events = qint64(m_timeline.events().size()) + m_timeline.droppedEvents();
    if (std::exchange(m_savedEvents, events) != events || ++m_unsavedMinutes >= 10)
        save();
}

void TimelineKeeper::save()
{
    m_unsavedMinutes = 0;
    const LiveFeed &feed = m_keys.feed();
    const bool isEmpty =
        m_timeline.observedSpans().empty() && m_timeline.events().empty() && feed.clock().marks().empty();
    if (!m_isLoaded || !m_store.isWriter() || isEmpty)
        return;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    SavedTimeline saved{.contents = m_timeline.contents(), .cluster = m_observer.known(), .savedAt = now};
    saved.counter = counterOf(m_keys.store());
    if (m_earlier) { // a restore is not ruled out yet, so save only the loaded revisions, never a mix
        saved.witness = m_earlier->witness;
        saved.marks = m_earlier->marks;
        for (TimelineEvent &event : saved.contents.events) {
            event.firstRevision = m_earlier->revisionsOf(event.id).first;
            event.lastRevision = m_earlier->revisionsOf(event.id).last;
        }
    } else if (!m_observer.hasSeenRestoreBeforeFeed() && !feed.isFromCache()) {
        saved.witness = {.clusterId = feed.clusterId(),
                         .revision = feed.position().value,
                         .seenAt = now - feed.staleFor() - StorePulse::longestSilence,
                         .change = m_keys.index().newestChange()};
        saved.marks = feed.clock().marks();
    }
    m_store.save(std::move(saved));
}

} // namespace etcdscope
