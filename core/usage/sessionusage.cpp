// SPDX-License-Identifier: Apache-2.0
#include "core/usage/sessionusage.h"

#include "core/base/chained.h"
#include "core/base/onworker.h"
#include "core/base/steadytime.h"
#include "core/cluster/clustermonitor.h"
#include "core/history/historyspan.h"
#include "core/keys/feedlag.h"
#include "core/keys/livefeed.h"
#include "core/preferences/preferences.h"
#include "core/session/link.h"
#include "core/session/session.h"
#include "core/usage/estimatedusage.h"
#include "core/usage/exactusage.h"
#include "core/usage/usagecollector.h"
#include "core/usage/usagenotes.h"

#include <QByteArray>
#include <QDateTime>
#include <QTimer>
#include <QUrl>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <map>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

// In milliseconds.
constexpr qint64 spanCheckInterval = 60'000;
constexpr qint64 leastSpanCheckInterval = 10'000;
constexpr qint64 compactionProbeInterval = 4'500; // every fifth tick of the one-second timer

constexpr qint64 noticeableBytes = 64 * 1024; // smaller changes of the DB size are ignored as noise

using SharedContents = std::shared_ptr<const SnapshotContents>;

} // namespace

class SessionUsage::Private final
{
public:
    Private(SessionUsage &usage, Session &ofSession)
        : q(usage)
        , session(ofSession)
        , link(*ofSession.firstLink())
        , keys(link.keys())
        , monitor(ofSession.monitor())
    {
        if (const SnapshotInfo *file = session.snapshot())
            contents = ExactUsage::contentsOf(*file);
        else
            connectClusterSignals();
    }

    void connectClusterSignals()
    {
        rates.emplace(keys.index().separator());
        LiveFeed &feed = keys.feed();
        connect(&feed, &LiveFeed::changesTaken, &q,
                [this](const WatchedChanges &changes) { rates->add(changes, steadyNow()); });
        connect(&feed, &LiveFeed::stateChanged, &q, [this] { applyFeedState(); });
        connect(&feed, &LiveFeed::lagChanged, &q, [this] { updateRateCounting(); });
        connect(&feed, &LiveFeed::historyReplaced, &q, [this] {
            rates->clear();
            spanCheck.cancel();
            compactionProbe.cancel();
            oldest = lastCompaction = 0;
            isOfOtherHistory = true;
        });
        const auto followSession = [this] {
            if (monitor)
                monitor->setActive(session.state() == Session::State::Open);
        };
        connect(&session, &Session::stateChanged, &q, followSession);
        followSession();
        applyFeedState();
        connect(&timer, &QTimer::timeout, &q, [this] { runPeriodicChecks(); });
        timer.start(1'000);
    }

    /// Counts write rates only while the watch is live. While it lags, changes arrive at the network's pace.
    void updateRateCounting()
    {
        const LiveFeed &feed = keys.feed();
        rates->setWatching(feed.state() == LiveFeed::State::Live && !feed.lag().isBehind(),
                           steadyNow() - feed.staleFor());
    }

    void applyFeedState()
    {
        const LiveFeed &feed = keys.feed();
        updateRateCounting();
        if (!checkedAt.isValid() && feed.state() == LiveFeed::State::Live)
            checkedAt = feed.position();
        if (followsCompactions && oldest == 0)
            probeCompaction();
        const bool hasTransientEstimateError = survey && survey->step() == UsageSurvey::Step::Estimating &&
                                               survey->error() && survey->error()->mayPass();
        if (feed.state() == LiveFeed::State::Live && hasTransientEstimateError) {
            dropSurvey(); // the connection is back, so forget the survey that failed without it
            emit q.surveyChanged();
        }
        // Restart the estimate if the readable ranges have changed, as when the server has denied some keys.
        const bool isEstimating = survey && survey->step() == UsageSurvey::Step::Estimating &&
                                  survey->state() != Job::State::Stopped;
        if (isEstimating && feed.ranges() != surveyedRanges && !feed.ranges().isEmpty())
            startSurvey(surveyed);
    }

    /// Checks for compactions: every five seconds after startPollingCompactions(). Otherwise once a minute if
    /// keys have changed, and sooner if the DB size in use has shrunk.
    void runPeriodicChecks()
    {
        if (followsCompactions) {
            if (steadyNow() - probedTime >= compactionProbeInterval && !compactionProbe.isActive())
                probeCompaction();
            emit q.liveStatisticsUpdated();
            return;
        }
        const MemberState *const member = q.memberWithLargestDatabase();
        const qint64 inUse = member ? member->status->databaseInUse : 0;
        mostInUse = std::max(mostInUse, inUse);
        const bool hasShrunk = inUse > 0 && mostInUse - inUse > std::max(mostInUse / 10, noticeableBytes);
        const qint64 waited = steadyNow() - checkedTime;
        const bool isDue = hasShrunk ? waited >= leastSpanCheckInterval
                                     : waited >= spanCheckInterval && keys.feed().position() != checkedAt;
        if (isDue && !spanCheck.isActive() && keys.feed().state() == LiveFeed::State::Live)
            requestHistorySpan(false);
        emit q.liveStatisticsUpdated();
    }

    /// Whether the feed is connected. While it is not, the cluster could be restored or replaced unnoticed.
    [[nodiscard]] bool isFeedConnected() const
    {
        const LiveFeed &feed = keys.feed();
        return (feed.state() == LiveFeed::State::Live || feed.isPolling()) && !feed.ranges().isEmpty();
    }

    void probeCompaction()
    {
        if (spanCheck.isActive() || !isFeedConnected())
            return;
        probedTime = steadyNow();
        if (oldest == 0)
            return requestHistorySpan(false);
        compactionProbe = keys.store().get(
            probeKey(keys.store(), keys.feed().ranges().front()),
            {.at = {oldest}, .serializable = true, .isAutomatic = true, .positionOnly = true});
        compactionProbe.then(&q, [this, probed = oldest, askedAt = QDateTime::currentMSecsSinceEpoch()](
                                     const Result<ReadResult> &read) {
            if (!isFeedConnected())
                return;
            if (read)
                emit q.historySpanRead(probed, read->position.value, askedAt);
            else if (read.error().kind == ErrorKind::Compacted && !spanCheck.isActive())
                requestHistorySpan(false);
        });
    }

    void requestHistorySpan(bool refreshesIfMoved)
    {
        if (keys.feed().ranges().isEmpty())
            return;
        checkedTime = steadyNow();
        checkedAt = keys.feed().position();
        mostInUse = 0;
        spanCheck = readHistorySpan(keys.store(), keys.feed().ranges().front(), oldest);
        spanCheck.then(&q, [this, refreshesIfMoved,
                            askedAt = QDateTime::currentMSecsSinceEpoch()](const Result<HistorySpan> &span) {
            if (!span)
                return;
            updateOldestRevision(span->oldest);
            if (isFeedConnected())
                emit q.historySpanRead(span->oldest, span->newest, askedAt);
            if (refreshesIfMoved && !isSurveying() && isStale())
                q.refreshIfQuick();
        });
    }

    void updateOldestRevision(qint64 revision)
    {
        if (revision <= oldest)
            return;
        if (oldest > 0)
            lastCompaction = QDateTime::currentMSecsSinceEpoch();
        oldest = revision;
        oldestSince = steadyNow();
    }

    [[nodiscard]] bool isSurveying() const { return survey && survey->isActive(); }

    [[nodiscard]] bool isStale() const
    {
        if (!whole || q.isFile())
            return !whole;
        if (isOfOtherHistory || oldest > whole->oldest.value ||
            (!whole->isExact && surveyedRanges != keys.feed().ranges()))
            return true;
        const MemberState *const member = monitor ? monitor->state().find(whole->memberId) : nullptr;
        if (!member || !member->status || whole->fileBytes == 0)
            return keys.feed().position() > whole->at && steadyNow() - reportedTime > spanCheckInterval;
        // The report is stale once the DB size differs by 5 %, or by 20 % for an exact one, which is costly.
        const qint64 tolerance = std::max(whole->fileBytes / (whole->isExact ? 5 : 20), noticeableBytes);
        const MemberStatus &now = *member->status;
        const bool isUseOther =
            whole->freeBytes && now.databaseInUse > 0 &&
            std::abs(now.databaseInUse - (whole->fileBytes - *whole->freeBytes)) > tolerance;
        return member->answeredAt > reportedTime &&
               (std::abs(now.databaseSize - whole->fileBytes) > tolerance || isUseOther);
    }

    [[nodiscard]] ExactUsage::Choice exactUsageOptions(const UsageRequest &wanted, quint64 memberId) const
    {
        return {wanted, keys.index().separator(), keys.preferences().rules(), memberId};
    }

    void startSurvey(const UsageRequest &wanted)
    {
        if (contents) {
            setSurvey(std::make_unique<ExactUsage>(contents,
                                                   exactUsageOptions(wanted, whole ? whole->memberId : 0)),
                      wanted);
            return;
        }
        const MemberState *const member = q.memberWithLargestDatabase();
        const QUrl address = member && member->answers() ? member->endpoint : QUrl();
        surveyedRanges = keys.feed().ranges();
        EstimateChoice choice{.request = wanted,
                              .ranges = surveyedRanges,
                              .rules = keys.preferences().rules(),
                              .member = member ? member->status : link.pulse().status(),
                              .deleted = rates->deletedAfter({oldest}),
                              .assumedOldest = oldest,
                              .members = link.members(),
                              .leases = link.leases()};
        if (Maintenance *const maintenance = link.maintenance()) {
            choice.askMember = [maintenance, address] {
                return address.isEmpty() ? maintenance->status() : maintenance->probe(address);
            };
        }
        setSurvey(estimateUsage(keys, std::move(choice)), wanted);
    }

    void setSurvey(std::unique_ptr<UsageSurvey> next, const UsageRequest &wanted)
    {
        dropSurvey();
        survey = next.release();
        survey->setParent(&q);
        surveyed = wanted;
        connect(survey, &Job::stateChanged, &q, [this] {
            if (survey->state() == Job::State::Finished)
                storeFinishedReport();
            else
                emit q.surveyChanged();
        });
        emit q.surveyChanged();
    }

    /// Uses deleteLater(), because this may be called from a signal of the survey.
    void dropSurvey()
    {
        if (UsageSurvey *const former = std::exchange(survey, nullptr)) {
            former->disconnect(&q);
            former->stop();
            former->deleteLater();
        }
    }

    /// Returns `report` with the ID of the member now connected, for a snapshot download that failed over.
    [[nodiscard]] std::shared_ptr<const UsageReport> withConnectedMember(UsageReport report) const
    {
        const std::vector<MemberState> &members = monitor->state().members;
        const auto found = std::ranges::find(members, session.endpointInUse(), &MemberState::endpoint);
        report.memberId = found == members.end() ? 0 : found->member.id;
        return std::make_shared<const UsageReport>(std::move(report));
    }

    void storeFinishedReport()
    {
        std::shared_ptr<const UsageReport> report = survey->report();
        if (const auto *const exact = dynamic_cast<const ExactUsage *>(survey); exact && !q.isFile()) {
            if (exact->contents().get() != contents.get()) {
                contents = exact->contents();
                if (session.endpointInUse() != measuredEndpoint)
                    report = withConnectedMember(*report);
            }
        }
        dropSurvey();
        if (!q.isFile())
            updateOldestRevision(report->oldest.value);
        if (surveyed.hasNoFilterOrGrouping()) {
            whole = report;
            culprit = culpritOf(*report);
            reportedTime = steadyNow();
            isOfOtherHistory = false;
        } else {
            forRequest = report;
        }
        const bool goesOn = surveyed.hasNoFilterOrGrouping() && !request.hasNoFilterOrGrouping();
        if (goesOn)
            startSurvey(request);
        emit q.reportChanged();
        if (!goesOn)
            emit q.surveyChanged();
    }

    SessionUsage &q;
    Session &session;
    Link &link;
    KeySpace &keys;
    ClusterMonitor *const monitor;
    std::optional<WriteRates> rates;
    QTimer timer;

    SharedContents contents; // the opened snapshot file, or the one downloaded by measureUsageFromSnapshot()
    UsageSurvey *survey = nullptr; // a child of q
    UsageRequest request;
    UsageRequest surveyed;
    QUrl measuredEndpoint;
    KeyRanges surveyedRanges;
    std::shared_ptr<const UsageReport> whole;
    std::shared_ptr<const UsageReport> forRequest;
    UsageCulprit culprit;
    bool isOfOtherHistory = false;
    struct KnownManager
    {
        QByteArray name;
        qint64 askedTime = 0;
        Call<QByteArray> call;
    };
    std::map<QByteArray, KnownManager> managers; // the last writers of a few Kubernetes objects, by key

    // The times below are steadyNow() values, except lastCompaction, which is wall-clock time.
    Call<HistorySpan> spanCheck;
    Call<ReadResult> compactionProbe;
    bool followsCompactions = false;
    qint64 probedTime = 0;
    Position checkedAt;
    qint64 checkedTime = steadyNow();
    qint64 mostInUse = 0; // the highest DB size in use since checkedTime
    qint64 reportedTime = 0;
    qint64 oldest = 0; // the oldest revision that is not compacted; 0 = not known
    qint64 oldestSince = 0;
    qint64 lastCompaction = 0;
};

SessionUsage::SessionUsage(Session &session)
    : d(std::make_unique<Private>(*this, session))
{
}

SessionUsage::~SessionUsage()
{
    // Delete the surveys now. They refer to the session, and ~QObject would delete them too late.
    qDeleteAll(findChildren<UsageSurvey *>(Qt::FindDirectChildrenOnly));
}

bool SessionUsage::isFile() const
{
    return !d->rates;
}

const ClusterState *SessionUsage::cluster() const
{
    return d->monitor ? &d->monitor->state() : nullptr;
}

const MemberState *SessionUsage::memberWithLargestDatabase() const
{
    if (!cluster())
        return nullptr;
    const MemberState *fullest = nullptr;
    // Prefer members that answer. A member that is down keeps its last size, even after a compaction.
    const auto rank = [](const MemberState &one) {
        return std::pair(one.answers(), one.status->databaseSize);
    };
    for (const MemberState &member : cluster()->members) {
        if (member.status && member.status->databaseSize > 0 && (!fullest || rank(member) > rank(*fullest)))
            fullest = &member;
    }
    return fullest;
}

const WriteRates *SessionUsage::rates() const
{
    return d->rates ? &*d->rates : nullptr;
}

void SessionUsage::refresh()
{
    if (!isFile())
        d->contents.reset();
    d->startSurvey({});
}

qint64 SessionUsage::estimateDurationIfSlow() const
{
    constexpr qint64 maxUnaskedTime = 10'000;
    constexpr qint64 assumedKeyBytes = 1'024; // per key, if no member reports its DB size
    const MemberState *const member = memberWithLargestDatabase();
    const std::optional<MemberStatus> &status = member ? member->status : d->link.pulse().status();
    qint64 bytes = d->keys.feed().totalKeys() * assumedKeyBytes;
    if (status && status->databaseSize > 0)
        bytes = status->databaseInUse > 0 ? status->databaseInUse : status->databaseSize;
    const qint64 time = d->keys.store().linkSpeed().millisecondsFor(bytes);
    return time > maxUnaskedTime ? time : 0;
}

void SessionUsage::refreshIfQuick()
{
    // Just after connecting, the DB size is unknown. On a slow link, start nothing until it is known.
    const StorePulse &pulse = d->link.pulse();
    const bool awaitsSize = d->keys.store().linkSpeed().isSlow() && !pulse.status() &&
                            d->keys.feed().totalKeys() == 0 && !d->keys.feed().isComplete();
    if (!awaitsSize && estimateDurationIfSlow() == 0)
        refresh();
}

void SessionUsage::refreshIfStale()
{
    if (d->isSurveying())
        return;
    if (d->isStale())
        refreshIfQuick();
    else if (!isFile() && !d->spanCheck.isActive())
        d->requestHistorySpan(true);
}

void SessionUsage::measureUsageFromSnapshot()
{
    Maintenance *const maintenance = isFile() ? nullptr : d->link.maintenance();
    std::unique_ptr<SnapshotStream> stream = maintenance ? maintenance->snapshot() : nullptr;
    if (!stream)
        return;
    const std::optional<MemberStatus> &status = d->link.pulse().status();
    d->contents.reset(); // frees the previous snapshot, so that the disk need not hold two
    auto survey = std::make_unique<ExactUsage>(std::move(stream),
                                               d->exactUsageOptions({}, status ? status->memberId : 0));
    d->measuredEndpoint = d->session.endpointInUse();
    d->session.jobs().add(*survey, nullptr);
    d->setSurvey(std::move(survey), {});
}

void SessionUsage::setRequest(const UsageRequest &request)
{
    const bool isSame = std::exchange(d->request, request) == request;
    const bool hasReport =
        request.hasNoFilterOrGrouping() || (d->forRequest && d->forRequest->request == request);
    if (isSame && (hasReport || d->isSurveying()))
        return;
    if (!request.hasNoFilterOrGrouping()) {
        // If the unfiltered survey runs or awaits refresh(), storeFinishedReport() starts this one later.
        const bool waits = !d->whole && !d->isSurveying() && estimateDurationIfSlow() > 0;
        if (!waits && (!d->isSurveying() || !d->surveyed.hasNoFilterOrGrouping()))
            d->startSurvey(request);
        return;
    }
    if (d->survey && !d->surveyed.hasNoFilterOrGrouping()) {
        d->dropSurvey();
        emit surveyChanged();
    }
    if (std::exchange(d->forRequest, {}))
        emit reportChanged();
}

const UsageRequest &SessionUsage::request() const
{
    return d->request;
}

UsageSurvey *SessionUsage::survey() const
{
    return d->survey;
}

std::shared_ptr<const UsageReport> SessionUsage::unfilteredReport() const
{
    return d->whole;
}

std::shared_ptr<const UsageReport> SessionUsage::shownReport() const
{
    return d->forRequest ? d->forRequest : d->whole;
}

UsageCulprit SessionUsage::largestSpaceConsumer() const
{
    return d->culprit;
}

bool SessionUsage::hasExactClusterReport() const
{
    return !isFile() && d->whole && d->whole->isExact && !d->isOfOtherHistory;
}

bool SessionUsage::isCompactedSince() const
{
    return d->whole && d->oldest > d->whole->oldest.value;
}

std::optional<MemberStatus> SessionUsage::memberStatusIfDbSizeChanged() const
{
    const MemberState *const member = d->whole && cluster() ? cluster()->find(d->whole->memberId) : nullptr;
    if (!member || !member->status || member->answeredAt <= d->reportedTime || !d->whole->freeBytes)
        return std::nullopt;
    const MemberStatus &now = *member->status;
    const qint64 file = d->whole->fileBytes;
    const qint64 change = std::max(std::abs(now.databaseSize - file),
                                   std::abs(now.databaseInUse - (file - *d->whole->freeBytes)));
    return change > std::max(4 * noticeableBytes, file / 10) ? member->status : std::nullopt;
}

QByteArray SessionUsage::lastFieldManagerOf(const QByteArray &key)
{
    constexpr qint64 managerLifetime = 60'000; // milliseconds until a cached manager is read again
    constexpr size_t maxKnownManagers = 256;
    if (key.isEmpty())
        return {};
    if (d->managers.size() >= maxKnownManagers && !d->managers.contains(key))
        d->managers.clear();
    Private::KnownManager &known = d->managers[key];
    if (known.askedTime > 0 && (isFile() || steadyNow() - known.askedTime < managerLifetime))
        return known.name;
    known.askedTime = steadyNow();
    known.call = chained<QByteArray>(
        d->keys.store().get(key, {.isAutomatic = true}), this, [this, key](const Result<ReadResult> &read) {
            if (!read)
                return answered<QByteArray>(read.error());
            return onWorker<QByteArray>(
                this, [key, value = read->entry.value_or(Entry()).value,
                       rules = d->keys.preferences().rules()] { return newestManager(key, value, rules); });
        });
    known.call.then(this, [this, &known](const Result<QByteArray> &name) {
        if (name && std::exchange(known.name, *name) != *name)
            emit liveStatisticsUpdated();
    });
    return known.name;
}

qint64 SessionUsage::lastCompaction() const
{
    return d->lastCompaction;
}

void SessionUsage::startPollingCompactions()
{
    d->followsCompactions = !isFile();
    checkCompaction();
}

void SessionUsage::checkCompaction()
{
    if (!isFile())
        d->probeCompaction();
}

std::vector<ClusterFinding> SessionUsage::notes() const
{
    const qint64 now = steadyNow();
    if (isFile())
        return usageNotes({.report = d->whole.get(), .now = now});
    return usageNotes({.report = d->whole.get(),
                       .rates = rates(),
                       .oldest = d->oldest,
                       .newest = d->keys.feed().position().value,
                       .uncompactedFor = d->oldest > 0 ? now - d->oldestSince : 0,
                       .now = now});
}

} // namespace etcdscope
