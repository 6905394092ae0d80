// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/timelinerecorder.h"

#include "core/analysis/timeline/timelinestore.h"
#include "core/analysis/timeline/writeobserver.h"
#include "core/base/steadytime.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/cluster/maintenance/maintenancerun.h"
#include "core/connections/session/session.h"
#include "core/keys/feed/livefeed.h"

#include <QDateTime>

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

ClusterObserver::Moment presentMoment()
{
    return {.wall = QDateTime::currentMSecsSinceEpoch(), .steady = steadyNow()};
}

std::optional<TimelineEvent::Kind> eventKindOf(MemberChange::Kind kind)
{
    switch (kind) {
    case MemberChange::Kind::AddLearner:
    case MemberChange::Kind::AddVoter:
        return TimelineEvent::Kind::MemberJoined;
    case MemberChange::Kind::Promote:
        return TimelineEvent::Kind::MemberPromoted;
    case MemberChange::Kind::Remove:
        return TimelineEvent::Kind::MemberRemoved;
    case MemberChange::Kind::MoveLeader:
        return TimelineEvent::Kind::LeaderChanged;
    case MemberChange::Kind::Update:
        break;
    }
    return std::nullopt;
}

} // namespace

TimelineRecorder::TimelineRecorder(Session &session, SessionUsage *usage, TimelineStore *store)
    : m_session(session)
    , m_link(*session.firstLink())
    , m_feed(m_link.keys().feed())
    , m_monitor(*session.monitor())
    , m_store(store)
{
    if (m_store)
        connectStore();
    connectMonitor();
    connectFeed();
    connectOwnRequests();
    connect(&m_session.jobs(), &JobList::changed, this, [this] { reportMaintenanceSteps(); });
    // Observe the writes last, so that the ClusterObserver is told of a restore first.
    m_writes = observeWrites(m_session, m_timeline, usage);
}

void TimelineRecorder::connectStore()
{
    m_keeper.emplace(*m_store, m_timeline, m_observer, m_link.keys());
    connect(m_store, &TimelineStore::savingToDiskChanged, this, &TimelineRecorder::savingToDiskChanged);
    connect(&*m_keeper, &TimelineKeeper::savedTimelineLoaded, this, [this] { passStateToObserver(); });
    connect(&*m_keeper, &TimelineKeeper::clusterRestoredOrReplaced, this,
            [this](const HistoryWitness &witness) {
                m_observer.recordRestore(witness.revision, witness.seenAt, presentMoment());
                emit clusterRestoredOrReplaced();
                scheduleConfirmation();
            });
}

void TimelineRecorder::connectMonitor()
{
    connect(&m_monitor, &ClusterMonitor::changed, this, [this] { passStateToObserver(); });
    connect(&m_monitor, &ClusterMonitor::recorded, this, [this] { passStateToObserver(); });
    m_confirming.setSingleShot(true);
    connect(&m_confirming, &QTimer::timeout, this, [this] {
        if (m_session.state() != Session::State::Open || !m_observer.needsConfirmingPoll())
            return;
        m_confirmedAt = steadyNow();
        m_monitor.confirm();
    });
    const auto followSession = [this] { m_monitor.setActive(m_session.state() == Session::State::Open); };
    connect(&m_session, &Session::stateChanged, this, followSession);
    followSession();
}

void TimelineRecorder::connectFeed()
{
    // Copy the feed's revision for the Restored event: the feed resets it before historyReplaced().
    connect(&m_feed, &LiveFeed::positionChanged, this, [this] { rememberLivePosition(); });
    connect(&m_feed, &LiveFeed::stateChanged, this, [this] { rememberLivePosition(); });
    connect(&m_feed, &LiveFeed::historyReplaced, this, [this] {
        if (m_keeper)
            m_keeper->dropEarlierRevisions();
        m_observer.recordRestore(m_liveRevision, m_liveAt, presentMoment());
        scheduleConfirmation();
    });
    rememberLivePosition();
}

void TimelineRecorder::rememberLivePosition()
{
    if (m_feed.state() != LiveFeed::State::Live && !m_feed.isPolling())
        return;
    m_liveRevision = m_feed.position().value;
    m_liveAt = QDateTime::currentMSecsSinceEpoch() - std::max(m_link.silence(), m_feed.staleFor());
}

void TimelineRecorder::connectOwnRequests()
{
    connect(&m_monitor, &ClusterMonitor::changeSent, this, [this](const MemberChange &change) {
        const std::optional<TimelineEvent::Kind> kind = eventKindOf(change.kind);
        m_isRequestExpected = kind.has_value();
        if (kind) {
            m_observer.expectOwnChange({.kind = *kind,
                                        .memberId = change.adds() ? 0 : change.id,
                                        .peerUrls = change.adds() ? change.peerUrls : QStringList(),
                                        .sentAt = presentMoment().wall});
        }
    });
    connect(&m_monitor, &ClusterMonitor::alarmSent, this, [this](const Alarm &alarm, bool isRaised) {
        m_isRequestExpected = true;
        expectAlarm(QString::fromLatin1(alarm.kind), isRaised);
    });
    connect(&m_monitor, &ClusterMonitor::requestRefused, this, [this] {
        if (std::exchange(m_isRequestExpected, false))
            m_observer.dropLastExpectedChange();
    });
}

void TimelineRecorder::expectAlarm(const QString &kind, bool isRaised)
{
    m_observer.expectOwnChange(
        {.kind = isRaised ? TimelineEvent::Kind::AlarmRaised : TimelineEvent::Kind::AlarmCleared,
         .alarm = kind,
         .sentAt = presentMoment().wall});
}

void TimelineRecorder::reportMaintenanceSteps()
{
    using enum MaintenanceStep::State;
    const MaintenanceStep *active = nullptr;
    std::optional<qint64> freed;
    const auto jobs = m_session.jobs().all();
    for (Job *job : jobs) {
        const auto *const run = qobject_cast<MaintenanceRun *>(job);
        for (size_t i = 0; run && i < run->plan().steps.size(); ++i) {
            const MaintenanceStep &step = run->plan().steps[i];
            if (run->isActive() && (step.state == Working || step.state == Recovering))
                active = &step;
            else if (&step == m_workingStep && step.state == Done)
                freed = step.sizeAfter > 0 ? step.sizeBefore - step.sizeAfter : 0;
            else if (&step == m_workingStep && step.kind == MaintenanceStep::Kind::Disarm)
                dropFailedDisarmRequest(step);
        }
    }
    if (std::exchange(m_workingStep, active) == active)
        return;
    if (m_defragmented != 0)
        m_observer.endDefragmentation(std::exchange(m_defragmented, 0), freed, presentMoment());
    if (active && active->kind == MaintenanceStep::Kind::Defragment)
        m_observer.beginDefragmentation(m_defragmented = active->memberId, presentMoment());
    else if (active && active->kind == MaintenanceStep::Kind::Disarm)
        expectAlarm(QStringLiteral("NOSPACE"), false);
}

void TimelineRecorder::dropFailedDisarmRequest(const MaintenanceStep &step)
{
    if (step.error && !step.error->mayHaveHappened())
        m_observer.dropLastExpectedChange();
}

void TimelineRecorder::passStateToObserver()
{
    if (m_session.state() != Session::State::Open || (m_keeper && !m_keeper->isLoaded()))
        return;
    rememberLivePosition();
    const StorePulse &pulse = m_link.pulse();
    const bool answers = (pulse.status() || pulse.refusal()) && !pulse.error() &&
                         pulse.silence() <= StorePulse::longestSilence;
    m_observer.addState(
        m_monitor.state(), presentMoment(),
        {.answers = answers, .revision = m_feed.state() == LiveFeed::State::Live ? m_liveRevision : 0});
    if (m_keeper && m_observer.hasSeenRestoreBeforeFeed())
        m_keeper->dropEarlierRevisions();
    scheduleConfirmation();
}

void TimelineRecorder::scheduleConfirmation()
{
    constexpr qint64 interval = 800; // the least time between two extra polls, in milliseconds
    if (m_observer.needsConfirmingPoll() && !m_confirming.isActive())
        m_confirming.start(int(std::max<qint64>(20, m_confirmedAt + interval - steadyNow())));
}

TimelineSources TimelineRecorder::sources() const
{
    return {.timeline = &m_timeline,
            .logs = m_logs.digest().get(),
            .clock = &m_feed.clock(),
            .cluster = &m_observer.known()};
}

void TimelineRecorder::saveSoon()
{
    if (m_keeper)
        m_keeper->saveWhenReady();
}

bool TimelineRecorder::isSavingToDisk() const
{
    return m_store && m_store->isSavingToDisk();
}

} // namespace etcdscope
