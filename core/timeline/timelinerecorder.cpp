// SPDX-License-Identifier: Apache-2.0
#include "core/timeline/timelinerecorder.h"

#include "core/base/steadytime.h"
#include "core/cluster/clustermonitor.h"
#include "core/keys/livefeed.h"
#include "core/maintenance/maintenancerun.h"
#include "core/session/session.h"
#include "core/timeline/clusterobserver.h"
#include "core/timeline/timelinekeeper.h"
#include "core/timeline/timelinestore.h"
#include "core/timeline/writeobserver.h"

#include <QDateTime>
#include <QTimer>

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

class TimelineRecorder::Private final
{
public:
    Private(TimelineRecorder &recorder, Session &ofSession, SessionUsage *usage, TimelineStore *ofTimeline)
        : q(recorder)
        , session(ofSession)
        , link(*ofSession.firstLink())
        , feed(link.keys().feed())
        , monitor(*ofSession.monitor())
        , store(ofTimeline)
    {
        if (store)
            connectStore();
        connectMonitor();
        connectFeed();
        connectOwnRequests();
        connect(&session.jobs(), &JobList::changed, &q, [this] { reportMaintenanceSteps(); });
        // Observe the writes last, so that the ClusterObserver is told of a restore first.
        writes = observeWrites(session, timeline, usage);
    }

    void connectStore()
    {
        keeper.emplace(*store, timeline, observer, link.keys());
        connect(store, &TimelineStore::savingToDiskChanged, &q, &TimelineRecorder::savingToDiskChanged);
        connect(&*keeper, &TimelineKeeper::savedTimelineLoaded, &q, [this] { passStateToObserver(); });
        connect(&*keeper, &TimelineKeeper::clusterRestoredOrReplaced, &q,
                [this](const HistoryWitness &witness) {
                    observer.recordRestore(witness.revision, witness.seenAt, presentMoment());
                    emit q.clusterRestoredOrReplaced();
                    scheduleConfirmation();
                });
    }

    void connectMonitor()
    {
        connect(&monitor, &ClusterMonitor::changed, &q, [this] { passStateToObserver(); });
        connect(&monitor, &ClusterMonitor::recorded, &q, [this] { passStateToObserver(); });
        confirming.setSingleShot(true);
        connect(&confirming, &QTimer::timeout, &q, [this] {
            if (session.state() != Session::State::Open || !observer.needsConfirmingPoll())
                return;
            confirmedAt = steadyNow();
            monitor.confirm();
        });
        const auto followSession = [this] { monitor.setActive(session.state() == Session::State::Open); };
        connect(&session, &Session::stateChanged, &q, followSession);
        followSession();
    }

    void connectFeed()
    {
        // Copy the feed's revision for the Restored event: the feed resets it before historyReplaced().
        connect(&feed, &LiveFeed::positionChanged, &q, [this] { rememberLivePosition(); });
        connect(&feed, &LiveFeed::stateChanged, &q, [this] { rememberLivePosition(); });
        connect(&feed, &LiveFeed::historyReplaced, &q, [this] {
            if (keeper)
                keeper->dropEarlierRevisions();
            observer.recordRestore(liveRevision, liveAt, presentMoment());
            scheduleConfirmation();
        });
        rememberLivePosition();
    }

    void rememberLivePosition()
    {
        if (feed.state() != LiveFeed::State::Live && !feed.isPolling())
            return;
        liveRevision = feed.position().value;
        liveAt = QDateTime::currentMSecsSinceEpoch() - std::max(link.silence(), feed.staleFor());
    }

    void connectOwnRequests()
    {
        connect(&monitor, &ClusterMonitor::changeSent, &q, [this](const MemberChange &change) {
            const std::optional<TimelineEvent::Kind> kind = eventKindOf(change.kind);
            isRequestExpected = kind.has_value();
            if (kind) {
                observer.expectOwnChange({.kind = *kind,
                                          .memberId = change.adds() ? 0 : change.id,
                                          .peerUrls = change.adds() ? change.peerUrls : QStringList(),
                                          .sentAt = presentMoment().wall});
            }
        });
        connect(&monitor, &ClusterMonitor::alarmSent, &q, [this](const Alarm &alarm, bool isRaised) {
            isRequestExpected = true;
            expectAlarm(QString::fromLatin1(alarm.kind), isRaised);
        });
        connect(&monitor, &ClusterMonitor::requestRefused, &q, [this] {
            if (std::exchange(isRequestExpected, false))
                observer.dropLastExpectedChange();
        });
    }

    void expectAlarm(const QString &kind, bool isRaised)
    {
        observer.expectOwnChange(
            {.kind = isRaised ? TimelineEvent::Kind::AlarmRaised : TimelineEvent::Kind::AlarmCleared,
             .alarm = kind,
             .sentAt = presentMoment().wall});
    }

    void reportMaintenanceSteps()
    {
        using enum MaintenanceStep::State;
        const MaintenanceStep *active = nullptr;
        std::optional<qint64> freed;
        const auto jobs = session.jobs().all();
        for (Job *job : jobs) {
            const auto *const run = qobject_cast<MaintenanceRun *>(job);
            for (size_t i = 0; run && i < run->plan().steps.size(); ++i) {
                const MaintenanceStep &step = run->plan().steps[i];
                if (run->isActive() && (step.state == Working || step.state == Recovering))
                    active = &step;
                else if (&step == workingStep && step.state == Done)
                    freed = step.sizeAfter > 0 ? step.sizeBefore - step.sizeAfter : 0;
                else if (&step == workingStep && step.kind == MaintenanceStep::Kind::Disarm)
                    dropFailedDisarmRequest(step);
            }
        }
        if (std::exchange(workingStep, active) == active)
            return;
        if (defragmented != 0)
            observer.endDefragmentation(std::exchange(defragmented, 0), freed, presentMoment());
        if (active && active->kind == MaintenanceStep::Kind::Defragment)
            observer.beginDefragmentation(defragmented = active->memberId, presentMoment());
        else if (active && active->kind == MaintenanceStep::Kind::Disarm)
            expectAlarm(QStringLiteral("NOSPACE"), false);
    }

    void dropFailedDisarmRequest(const MaintenanceStep &step)
    {
        if (step.error && !step.error->mayHaveHappened())
            observer.dropLastExpectedChange();
    }

    void passStateToObserver()
    {
        if (session.state() != Session::State::Open || (keeper && !keeper->isLoaded()))
            return;
        rememberLivePosition();
        const StorePulse &pulse = link.pulse();
        const bool answers = (pulse.status() || pulse.refusal()) && !pulse.error() &&
                             pulse.silence() <= StorePulse::longestSilence;
        observer.addState(
            monitor.state(), presentMoment(),
            {.answers = answers, .revision = feed.state() == LiveFeed::State::Live ? liveRevision : 0});
        if (keeper && observer.hasSeenRestoreBeforeFeed())
            keeper->dropEarlierRevisions();
        scheduleConfirmation();
    }

    void scheduleConfirmation()
    {
        constexpr qint64 interval = 800; // the least time between two extra polls, in milliseconds
        if (observer.needsConfirmingPoll() && !confirming.isActive())
            confirming.start(int(std::max<qint64>(20, confirmedAt + interval - steadyNow())));
    }

    TimelineRecorder &q;
    Session &session;
    Link &link;
    LiveFeed &feed;
    ClusterMonitor &monitor;
    TimelineStore *const store; // null = the timeline is not saved
    Timeline timeline;
    LogSet logs;
    ClusterObserver observer{timeline};
    std::optional<TimelineKeeper> keeper;
    std::unique_ptr<QObject> writes; // after `keeper`, so it is destroyed before keeper's last save
    QTimer confirming;
    qint64 confirmedAt = 0;
    qint64 liveRevision = 0;
    qint64 liveAt = 0;
    const MaintenanceStep *workingStep = nullptr; // only compared, never dereferenced: it may dangle
    quint64 defragmented = 0;
    bool isRequestExpected = false;
};

TimelineRecorder::TimelineRecorder(Session &session, SessionUsage *usage, TimelineStore *store)
    : d(std::make_unique<Private>(*this, session, usage, store))
{
}

TimelineRecorder::~TimelineRecorder() = default;

Timeline &TimelineRecorder::timeline()
{
    return d->timeline;
}

LogSet &TimelineRecorder::logs()
{
    return d->logs;
}

TimelineSources TimelineRecorder::sources() const
{
    return {.timeline = &d->timeline,
            .logs = d->logs.digest().get(),
            .clock = &d->feed.clock(),
            .cluster = &d->observer.known()};
}

void TimelineRecorder::saveSoon()
{
    if (d->keeper)
        d->keeper->saveWhenReady();
}

bool TimelineRecorder::isSavingToDisk() const
{
    return d->store && d->store->isSavingToDisk();
}

} // namespace etcdscope
