// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/sessionusage.h"

#include "core/analysis/usage/estimatedusage.h"
#include "core/analysis/usage/usagecollector.h"
#include "core/analysis/usage/usagenotes.h"
#include "core/base/async/chained.h"
#include "core/base/async/onworker.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "core/keys/feed/feedlag.h"
#include "core/keys/feed/livefeed.h"
#include "core/values/preferences/preferences.h"

#include <QByteArray>
#include <QDateTime>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

// In milliseconds.
constexpr qint64 spanCheckInterval = 60'000;
constexpr qint64 leastSpanCheckInterval = 10'000;
constexpr qint64 compactionProbeInterval = 4'500; // every fifth tick of the one-second timer

constexpr qint64 noticeableBytes = 64 * 1024; // smaller changes of the DB size are ignored as noise

} // namespace

SessionUsage::SessionUsage(Session &session)
    : m_session(session)
    , m_link(*session.firstLink())
    , m_keys(m_link.keys())
    , m_monitor(session.monitor())
{
    if (const SnapshotInfo *file = session.snapshot())
        m_contents = ExactUsage::contentsOf(*file);
    else
        connectClusterSignals();
}

SessionUsage::~SessionUsage()
{
    // Delete the surveys now. They refer to the session, and ~QObject would delete them too late.
    qDeleteAll(findChildren<UsageSurvey *>(Qt::FindDirectChildrenOnly));
}

void SessionUsage::connectClusterSignals()
{
    m_rates.emplace(m_keys.index().separator());
    LiveFeed &feed = m_keys.feed();
    connect(&feed, &LiveFeed::changesTaken, this,
            [this](const WatchedChanges &changes) { m_rates->add(changes, steadyNow()); });
    connect(&feed, &LiveFeed::stateChanged, this, [this] { applyFeedState(); });
    connect(&feed, &LiveFeed::lagChanged, this, [this] { updateRateCounting(); });
    connect(&feed, &LiveFeed::historyReplaced, this, [this] {
        m_rates->clear();
        m_spanCheck.cancel();
        m_compactionProbe.cancel();
        m_oldest = m_lastCompaction = 0;
        m_isOfOtherHistory = true;
    });
    const auto followSession = [this] {
        if (m_monitor)
            m_monitor->setActive(m_session.state() == Session::State::Open);
    };
    connect(&m_session, &Session::stateChanged, this, followSession);
    followSession();
    applyFeedState();
    connect(&m_timer, &QTimer::timeout, this, [this] { runPeriodicChecks(); });
    m_timer.start(1'000);
}

/// Counts write rates only while the watch is live. While it lags, changes arrive at the network's pace.
void SessionUsage::updateRateCounting()
{
    const LiveFeed &feed = m_keys.feed();
    m_rates->setWatching(feed.state() == LiveFeed::State::Live && !feed.lag().isBehind(),
                         steadyNow() - feed.staleFor());
}

void SessionUsage::applyFeedState()
{
    const LiveFeed &feed = m_keys.feed();
    updateRateCounting();
    if (!m_checkedAt.isValid() && feed.state() == LiveFeed::State::Live)
        m_checkedAt = feed.position();
    if (m_followsCompactions && m_oldest == 0)
        probeCompaction();
    const bool hasTransientEstimateError = m_survey && m_survey->step() == UsageSurvey::Step::Estimating &&
                                           m_survey->error() && m_survey->error()->mayPass();
    if (feed.state() == LiveFeed::State::Live && hasTransientEstimateError) {
        dropSurvey(); // the connection is back, so forget the survey that failed without it
        emit surveyChanged();
    }
    // Restart the estimate if the readable ranges have changed, as when the server has denied some keys.
    const bool isEstimating = m_survey && m_survey->step() == UsageSurvey::Step::Estimating &&
                              m_survey->state() != Job::State::Stopped;
    if (isEstimating && feed.ranges() != m_surveyedRanges && !feed.ranges().isEmpty())
        startSurvey(m_surveyed);
}

/// Checks for compactions: every five seconds after startPollingCompactions(). Otherwise once a minute if
/// keys have changed, and sooner if the DB size in use has shrunk.
void SessionUsage::runPeriodicChecks()
{
    if (m_followsCompactions) {
        if (steadyNow() - m_probedTime >= compactionProbeInterval && !m_compactionProbe.isActive())
            probeCompaction();
        emit liveStatisticsUpdated();
        return;
    }
    const MemberState *const member = memberWithLargestDatabase();
    const qint64 inUse = member ? member->status->databaseInUse : 0;
    m_mostInUse = std::max(m_mostInUse, inUse);
    const bool hasShrunk = inUse > 0 && m_mostInUse - inUse > std::max(m_mostInUse / 10, noticeableBytes);
    const qint64 waited = steadyNow() - m_checkedTime;
    const bool isDue = hasShrunk ? waited >= leastSpanCheckInterval
                                 : waited >= spanCheckInterval && m_keys.feed().position() != m_checkedAt;
    if (isDue && !m_spanCheck.isActive() && m_keys.feed().state() == LiveFeed::State::Live)
        requestHistorySpan(false);
    emit liveStatisticsUpdated();
}

/// Whether the feed is connected. While it is not, the cluster could be restored or replaced unnoticed.
bool SessionUsage::isFeedConnected() const
{
    const LiveFeed &feed = m_keys.feed();
    return (feed.state() == LiveFeed::State::Live || feed.isPolling()) && !feed.ranges().isEmpty();
}

void SessionUsage::probeCompaction()
{
    if (m_spanCheck.isActive() || !isFeedConnected())
        return;
    m_probedTime = steadyNow();
    if (m_oldest == 0)
        return requestHistorySpan(false);
    m_compactionProbe = m_keys.store().get(
        probeKey(m_keys.store(), m_keys.feed().ranges().front()),
        {.at = {m_oldest}, .serializable = true, .isAutomatic = true, .positionOnly = true});
    m_compactionProbe.then(this, [this, probed = m_oldest, askedAt = QDateTime::currentMSecsSinceEpoch()](
                                     const Result<ReadResult> &read) {
        if (!isFeedConnected())
            return;
        if (read)
            emit historySpanRead(probed, read->position.value, askedAt);
        else if (read.error().kind == ErrorKind::Compacted && !m_spanCheck.isActive())
            requestHistorySpan(false);
    });
}

void SessionUsage::requestHistorySpan(bool refreshesIfMoved)
{
    if (m_keys.feed().ranges().isEmpty())
        return;
    m_checkedTime = steadyNow();
    m_checkedAt = m_keys.feed().position();
    m_mostInUse = 0;
    m_spanCheck = readHistorySpan(m_keys.store(), m_keys.feed().ranges().front(), m_oldest);
    m_spanCheck.then(this, [this, refreshesIfMoved,
                            askedAt = QDateTime::currentMSecsSinceEpoch()](const Result<HistorySpan> &span) {
        if (!span)
            return;
        updateOldestRevision(span->oldest);
        if (isFeedConnected())
            emit historySpanRead(span->oldest, span->newest, askedAt);
        if (refreshesIfMoved && !isSurveying() && isStale())
            refreshIfQuick();
    });
}

void SessionUsage::updateOldestRevision(qint64 revision)
{
    if (revision <= m_oldest)
        return;
    if (m_oldest > 0)
        m_lastCompaction = QDateTime::currentMSecsSinceEpoch();
    m_oldest = revision;
    m_oldestSince = steadyNow();
}

bool SessionUsage::isStale() const
{
    if (!m_whole || isFile())
        return !m_whole;
    if (m_isOfOtherHistory || m_oldest > m_whole->oldest.value ||
        (!m_whole->isExact && m_surveyedRanges != m_keys.feed().ranges()))
        return true;
    const MemberState *const member = m_monitor ? m_monitor->state().find(m_whole->memberId) : nullptr;
    if (!member || !member->status || m_whole->fileBytes == 0)
        return m_keys.feed().position() > m_whole->at && steadyNow() - m_reportedTime > spanCheckInterval;
    // The report is stale once the DB size differs by 5 %, or by 20 % for an exact one, which is costly.
    const qint64 tolerance = std::max(m_whole->fileBytes / (m_whole->isExact ? 5 : 20), noticeableBytes);
    const MemberStatus &now = *member->status;
    const bool isUseOther =
        m_whole->freeBytes && now.databaseInUse > 0 &&
        std::abs(now.databaseInUse - (m_whole->fileBytes - *m_whole->freeBytes)) > tolerance;
    return member->answeredAt > m_reportedTime &&
           (std::abs(now.databaseSize - m_whole->fileBytes) > tolerance || isUseOther);
}

ExactUsage::Choice SessionUsage::exactUsageOptions(const UsageRequest &wanted, quint64 memberId) const
{
    return {wanted, m_keys.index().separator(), m_keys.preferences().rules(), memberId};
}

void SessionUsage::startSurvey(const UsageRequest &wanted)
{
    if (m_contents) {
        setSurvey(std::make_unique<ExactUsage>(m_contents,
                                               exactUsageOptions(wanted, m_whole ? m_whole->memberId : 0)),
                  wanted);
        return;
    }
    const MemberState *const member = memberWithLargestDatabase();
    const QUrl address = member && member->answers() ? member->endpoint : QUrl();
    m_surveyedRanges = m_keys.feed().ranges();
    EstimateChoice choice{.request = wanted,
                          .ranges = m_surveyedRanges,
                          .rules = m_keys.preferences().rules(),
                          .member = member ? member->status : m_link.pulse().status(),
                          .deleted = m_rates->deletedAfter({m_oldest}),
                          .assumedOldest = m_oldest,
                          .members = m_link.members(),
                          .leases = m_link.leases()};
    if (Maintenance *const maintenance = m_link.maintenance()) {
        choice.askMember = [maintenance, address] {
            return address.isEmpty() ? maintenance->status() : maintenance->probe(address);
        };
    }
    setSurvey(estimateUsage(m_keys, std::move(choice)), wanted);
}

void SessionUsage::setSurvey(std::unique_ptr<UsageSurvey> next, const UsageRequest &wanted)
{
    dropSurvey();
    m_survey = next.release();
    m_survey->setParent(this);
    m_surveyed = wanted;
    connect(m_survey, &Job::stateChanged, this, [this] {
        if (m_survey->state() == Job::State::Finished)
            storeFinishedReport();
        else
            emit surveyChanged();
    });
    emit surveyChanged();
}

/// Uses deleteLater(), because this may be called from a signal of the survey.
void SessionUsage::dropSurvey()
{
    if (UsageSurvey *const former = std::exchange(m_survey, nullptr)) {
        former->disconnect(this);
        former->stop();
        former->deleteLater();
    }
}

/// Returns `report` with the ID of the member now connected, for a snapshot download that failed over.
std::shared_ptr<const UsageReport> SessionUsage::withConnectedMember(UsageReport report) const
{
    const std::vector<MemberState> &members = m_monitor->state().members;
    const auto found = std::ranges::find(members, m_session.endpointInUse(), &MemberState::endpoint);
    report.memberId = found == members.end() ? 0 : found->member.id;
    return std::make_shared<const UsageReport>(std::move(report));
}

void SessionUsage::storeFinishedReport()
{
    std::shared_ptr<const UsageReport> report = m_survey->report();
    if (const auto *const exact = dynamic_cast<const ExactUsage *>(m_survey); exact && !isFile()) {
        if (exact->contents().get() != m_contents.get()) {
            m_contents = exact->contents();
            if (m_session.endpointInUse() != m_measuredEndpoint)
                report = withConnectedMember(*report);
        }
    }
    dropSurvey();
    if (!isFile())
        updateOldestRevision(report->oldest.value);
    if (m_surveyed.hasNoFilterOrGrouping()) {
        m_whole = report;
        m_culprit = culpritOf(*report);
        m_reportedTime = steadyNow();
        m_isOfOtherHistory = false;
    } else {
        m_forRequest = report;
    }
    const bool goesOn = m_surveyed.hasNoFilterOrGrouping() && !m_request.hasNoFilterOrGrouping();
    if (goesOn)
        startSurvey(m_request);
    emit reportChanged();
    if (!goesOn)
        emit surveyChanged();
}

const ClusterState *SessionUsage::cluster() const
{
    return m_monitor ? &m_monitor->state() : nullptr;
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

void SessionUsage::refresh()
{
    if (!isFile())
        m_contents.reset();
    startSurvey({});
}

qint64 SessionUsage::estimateDurationIfSlow() const
{
    constexpr qint64 maxUnaskedTime = 10'000;
    constexpr qint64 assumedKeyBytes = 1'024; // per key, if no member reports its DB size
    const MemberState *const member = memberWithLargestDatabase();
    const std::optional<MemberStatus> &status = member ? member->status : m_link.pulse().status();
    qint64 bytes = m_keys.feed().totalKeys() * assumedKeyBytes;
    if (status && status->databaseSize > 0)
        bytes = status->databaseInUse > 0 ? status->databaseInUse : status->databaseSize;
    const qint64 time = m_keys.store().linkSpeed().millisecondsFor(bytes);
    return time > maxUnaskedTime ? time : 0;
}

void SessionUsage::refreshIfQuick()
{
    // Just after connecting, the DB size is unknown. On a slow link, start nothing until it is known.
    const StorePulse &pulse = m_link.pulse();
    const bool awaitsSize = m_keys.store().linkSpeed().isSlow() && !pulse.status() &&
                            m_keys.feed().totalKeys() == 0 && !m_keys.feed().isComplete();
    if (!awaitsSize && estimateDurationIfSlow() == 0)
        refresh();
}

void SessionUsage::refreshIfStale()
{
    if (isSurveying())
        return;
    if (isStale())
        refreshIfQuick();
    else if (!isFile() && !m_spanCheck.isActive())
        requestHistorySpan(true);
}

void SessionUsage::measureUsageFromSnapshot()
{
    Maintenance *const maintenance = isFile() ? nullptr : m_link.maintenance();
    std::unique_ptr<SnapshotStream> stream = maintenance ? maintenance->snapshot() : nullptr;
    if (!stream)
        return;
    const std::optional<MemberStatus> &status = m_link.pulse().status();
    m_contents.reset(); // frees the previous snapshot, so that the disk need not hold two
    auto survey =
        std::make_unique<ExactUsage>(std::move(stream), exactUsageOptions({}, status ? status->memberId : 0));
    m_measuredEndpoint = m_session.endpointInUse();
    m_session.jobs().add(*survey, nullptr);
    setSurvey(std::move(survey), {});
}

void SessionUsage::setRequest(const UsageRequest &request)
{
    const bool isSame = std::exchange(m_request, request) == request;
    const bool hasReport =
        request.hasNoFilterOrGrouping() || (m_forRequest && m_forRequest->request == request);
    if (isSame && (hasReport || isSurveying()))
        return;
    if (!request.hasNoFilterOrGrouping()) {
        // If the unfiltered survey runs or awaits refresh(), storeFinishedReport() starts this one later.
        const bool waits = !m_whole && !isSurveying() && estimateDurationIfSlow() > 0;
        if (!waits && (!isSurveying() || !m_surveyed.hasNoFilterOrGrouping()))
            startSurvey(request);
        return;
    }
    if (m_survey && !m_surveyed.hasNoFilterOrGrouping()) {
        dropSurvey();
        emit surveyChanged();
    }
    if (std::exchange(m_forRequest, {}))
        emit reportChanged();
}

std::shared_ptr<const UsageReport> SessionUsage::shownReport() const
{
    return m_forRequest ? m_forRequest : m_whole;
}

bool SessionUsage::hasExactClusterReport() const
{
    return !isFile() && m_whole && m_whole->isExact && !m_isOfOtherHistory;
}

bool SessionUsage::isCompactedSince() const
{
    return m_whole && m_oldest > m_whole->oldest.value;
}

std::optional<MemberStatus> SessionUsage::memberStatusIfDbSizeChanged() const
{
    const MemberState *const member = m_whole && cluster() ? cluster()->find(m_whole->memberId) : nullptr;
    if (!member || !member->status || member->answeredAt <= m_reportedTime || !m_whole->freeBytes)
        return std::nullopt;
    const MemberStatus &now = *member->status;
    const qint64 file = m_whole->fileBytes;
    const qint64 change = std::max(std::abs(now.databaseSize - file),
                                   std::abs(now.databaseInUse - (file - *m_whole->freeBytes)));
    return change > std::max(4 * noticeableBytes, file / 10) ? member->status : std::nullopt;
}

QByteArray SessionUsage::lastFieldManagerOf(const QByteArray &key)
{
    constexpr qint64 managerLifetime = 60'000; // milliseconds until a cached manager is read again
    constexpr size_t maxKnownManagers = 256;
    if (key.isEmpty())
        return {};
    if (m_managers.size() >= maxKnownManagers && !m_managers.contains(key))
        m_managers.clear();
    KnownManager &known = m_managers[key];
    if (known.askedTime > 0 && (isFile() || steadyNow() - known.askedTime < managerLifetime))
        return known.name;
    known.askedTime = steadyNow();
    known.call = chained<QByteArray>(
        m_keys.store().get(key, {.isAutomatic = true}), this, [this, key](const Result<ReadResult> &read) {
            if (!read)
                return answered<QByteArray>(read.error());
            return onWorker<QByteArray>(
                this, [key, value = read->entry.value_or(Entry()).value,
                       rules = m_keys.preferences().rules()] { return newestManager(key, value, rules); });
        });
    known.call.then(this, [this, &known](const Result<QByteArray> &name) {
        if (name && std::exchange(known.name, *name) != *name)
            emit liveStatisticsUpdated();
    });
    return known.name;
}

void SessionUsage::startPollingCompactions()
{
    m_followsCompactions = !isFile();
    checkCompaction();
}

void SessionUsage::checkCompaction()
{
    if (!isFile())
        probeCompaction();
}

std::vector<ClusterFinding> SessionUsage::notes() const
{
    const qint64 now = steadyNow();
    if (isFile())
        return usageNotes({.report = m_whole.get(), .now = now});
    return usageNotes({.report = m_whole.get(),
                       .rates = rates(),
                       .oldest = m_oldest,
                       .newest = m_keys.feed().position().value,
                       .uncompactedFor = m_oldest > 0 ? now - m_oldestSince : 0,
                       .now = now});
}

} // namespace etcdscope
