// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/visitlog.h"

#include "core/base/async/background.h"
#include "core/base/files/owneronly.h"
#include "core/base/files/storedfile.h"
#include "core/base/files/wholefile.h"
#include "core/connections/session/link.h"
#include "core/keys/feed/feedlag.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QFileInfo>
#include <QLockFile>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// A short hash of `ranges`. Empty if a range is a single key, whose name could be guessed from the hash.
QByteArray scopeOfRanges(const KeyRanges &ranges)
{
    QByteArray bounds;
    for (const KeyRange &range : ranges) {
        if (range.extent == KeyRange::Extent::Single || range.end == successorOf(range.begin))
            return {};
        bounds += range.begin.toHex() + '-' + range.end.toHex() + ' ';
    }
    return QCryptographicHash::hash(bounds, QCryptographicHash::Sha256).first(8);
}

} // namespace

struct VisitLog::Exchange
{
    SavedVisits saved = {};
    std::optional<Problem> problem = {};
    QString detail = {};
};

VisitLog::VisitLog(Link &link, const QString &path)
    : m_link(link)
    , m_file(std::make_shared<StoredFile>(path))
    , m_begunAt(QDateTime::currentMSecsSinceEpoch())
{
    if (path.isEmpty())
        m_file->disallowSaving();
    const LiveFeed &feed = link.keys().feed();
    connect(&feed, &LiveFeed::stateChanged, this, &VisitLog::updateLastSeenFromFeed);
    connect(&feed, &LiveFeed::positionChanged, this, &VisitLog::updatePresentVisit);
    connect(&feed, &LiveFeed::historyReplaced, this, &VisitLog::beginNewVisit);
    connect(&link.pulse(), &StorePulse::changed, this, &VisitLog::applyMemberStatus);
    connect(&m_timer, &QTimer::timeout, this, &VisitLog::synchronizeFile);
    m_timer.start(30'000);
    synchronizeFile();
    updateLastSeenFromFeed();
    applyMemberStatus();
}

VisitLog::~VisitLog()
{
    synchronizeFile();
}

std::vector<Visit> VisitLog::earlier() const
{
    std::vector<Visit> visits;
    for (const SavedVisit &saved : m_earlier) {
        Visit &visit = visits.emplace_back(saved);
        if (saved.scope.isEmpty() || saved.scope != m_present.scope)
            visit.keyCount.reset();
    }
    return visits;
}

bool VisitLog::isSavingToDisk() const
{
    return m_file->isSavingAllowed();
}

void VisitLog::markLastVisitRestored()
{
    m_replacedScope = m_present.scope;
    checkEarlierVisits();
}

void VisitLog::withdrawConsent()
{
    if (!isSavingToDisk())
        return;
    m_file->disallowSaving();
    QThreadPool::globalInstance()->start([file = m_file] { file->remove(); });
    m_earlier.clear();
    emit visitsChanged();
}

/// Reads the file, merges the visit `own` into it, and writes it back. Every tab does this, so the lock is
/// held only meanwhile. It is a QLockFile, because a FileClaim cannot wait for another holder.
VisitLog::Exchange VisitLog::mergeIntoFile(StoredFile &file, const SavedVisit &own,
                                           const QSet<QUuid> &restored)
{
    const QString &path = file.path();
    (void)makeOwnerOnlyFolder(QFileInfo(path).path()); // if this fails, locking fails and reports it
    QLockFile lock(path + QLatin1String(".lock"));
    const bool isLocked = lock.tryLock(2'000);
    const Result<SavedVisits> read = StoredFile::read(path, &SavedVisits::fromBytes, SavedVisits::maxBytes);
    Exchange result{.saved = read ? *read : SavedVisits()};
    const auto failure = [&](const QString &reason) {
        return Exchange{result.saved, Problem::NotWritten, path + QLatin1String(": ") + reason};
    };
    if (!isLocked)
        return failure(QStringLiteral("the file cannot be created or locked"));
    if (!read) {
        const bool isNewer = read.error().kind == ErrorKind::Unsupported;
        const Result<QString> aside =
            WholeFile(path, WholeFile::Rights::Owner).setAside(QLatin1String(isNewer ? "newer" : "damaged"));
        if (!aside)
            return failure(read.error().detail);
        result.problem = isNewer ? Problem::Newer : Problem::Damaged;
        result.detail = *aside + QLatin1String(": ") + read.error().detail;
    }
    SavedVisits merged = result.saved;
    merged.merge(own, restored);
    const QByteArray bytes = merged.toBytes();
    const Result<void> written =
        bytes == result.saved.toBytes() ? Result<void>() : StoredFile::write(path, bytes);
    return written ? result : failure(written.error().detail);
}

void VisitLog::synchronizeFile()
{
    updatePresentVisit();
    QSet<QUuid> restored;
    for (const SavedVisit &visit : m_earlier) {
        if (visit.history == Visit::History::Restored)
            restored.insert(visit.id);
    }
    inBackground(
        this,
        [file = m_file, own = m_present, restored] {
            const auto guard = file->lock();
            return file->isSavingAllowed() ? mergeIntoFile(*file, own, restored) : Exchange();
        },
        [this](const Exchange &result) { applyFileResult(result); });
}

/// Takes the earlier visits only from the first read of the file, so that tabs opened later do not count.
void VisitLog::applyFileResult(const Exchange &result)
{
    if (result.problem && (result.problem != Problem::NotWritten || !std::exchange(m_hasFailed, true)))
        emit problemFound(*result.problem, result.detail);
    if (m_state != State::ReadingFile)
        return;
    m_state = State::Checking;
    m_readAt = QDateTime::currentMSecsSinceEpoch();
    for (const SavedVisit &visit : result.saved.visits) {
        if (isSavingToDisk() && visit.id != m_present.id)
            m_earlier.push_back(visit);
    }
    checkEarlierVisits();
    emit visitsChanged();
}

void VisitLog::updateLastSeenFromFeed()
{
    const LiveFeed &feed = m_link.keys().feed();
    const QByteArray scope = scopeOfRanges(feed.ranges());
    const bool isOtherScope = std::exchange(m_present.scope, scope) != scope;
    if (isOtherScope)
        m_present.keyCount.reset();
    else
        updatePresentVisit(); // before m_isLive changes, to record a feed that has just stopped
    m_isLive = feed.state() == LiveFeed::State::Live ||
               (feed.isPolling() && feed.state() == LiveFeed::State::Reconnecting);
    if (m_isLive && m_present.revision == 0)
        synchronizeFile();
    updatePresentVisit();
    checkEarlierVisits();
    if (isOtherScope)
        emit visitsChanged();
}

void VisitLog::applyMemberStatus()
{
    const StorePulse &pulse = m_link.pulse();
    if (pulse.error() || (!pulse.status() && !pulse.refusal()))
        return;
    ++m_answers;
    m_status = pulse.status();
    updatePresentVisit();
    if (!m_unpaired && m_status && LogMark::canBeMadeFrom(*m_status)) {
        m_unpaired = m_status;
        m_unpairedAt = QDateTime::currentMSecsSinceEpoch();
    }
    checkEarlierVisits();
}

/// After a restore, the present visit becomes an earlier one, and a new visit begins.
void VisitLog::beginNewVisit()
{
    synchronizeFile();
    if (isSavingToDisk() && m_present.revision > 0)
        m_earlier.insert(m_earlier.begin(), m_present);
    for (SavedVisit &visit : m_earlier) {
        if (visit.history != Visit::History::Restored)
            visit.history = Visit::History::Unchecked;
    }
    m_replacedScope = m_present.scope;
    m_present = {};
    m_present.scope = *m_replacedScope;
    m_begunAt = QDateTime::currentMSecsSinceEpoch();
    m_status.reset();
    m_unpaired.reset();
    m_answers = 0;
    if (m_state == State::Settled)
        m_state = State::Checking;
    emit visitsChanged();
}

void VisitLog::updatePresentVisit()
{
    const LiveFeed &feed = m_link.keys().feed();
    const qint64 revision = feed.position().value;
    if (!m_isLive || revision <= 0)
        return;
    // The key count must be that of `revision`. The index can be ahead of `revision` in the middle of a
    // transaction, and while one of several watches is ahead of the others.
    const KeyIndex &index = m_link.keys().index();
    if (feed.mode() == LoadMode::Everything && feed.isComplete() && !feed.isPartlyCompared() &&
        index.newestChange().modRevision <= revision)
        m_present.keyCount = index.keyCount();
    else if (revision != m_present.revision)
        m_present.keyCount.reset();
    m_present.revision = revision;
    const qint64 age = std::max({m_link.silence(), feed.staleFor(), feed.lag().lagMilliseconds()});
    m_present.time = std::max(QDateTime::currentMSecsSinceEpoch() - age, m_begunAt);
    m_present.clusterId = feed.clusterId();

    const std::vector<RevisionClock::Mark> &marks = feed.clock().marks();
    const auto first = std::ranges::lower_bound(marks, m_begunAt, {}, &RevisionClock::Mark::notBeyondAt);
    if (first != marks.end()) {
        m_present.first = *first;
        m_present.last = marks.back();
    }
    if (const std::optional<qint64> later = m_unpaired ? revisionAfter(m_unpairedAt) : std::nullopt) {
        m_present.log = {*later, m_unpaired->appliedIndex, m_unpaired->term};
        m_unpaired.reset();
    } else if (m_unpaired && m_present.log.revision == 0) {
        m_present.log = {m_unpaired->position.value, m_unpaired->appliedIndex - LogMark::margin};
    }
}

/// The cluster's revision according to the first linearizable read that was sent after `time`, if any.
std::optional<qint64> VisitLog::revisionAfter(qint64 time) const
{
    const std::vector<RevisionClock::Mark> &marks = m_link.keys().feed().clock().marks();
    const auto mark = std::ranges::upper_bound(marks, time, {}, &RevisionClock::Mark::notBeyondAt);
    return mark == marks.end() ? std::nullopt : std::optional(mark->revision);
}

/// Whether the member reports a lower revision, raft index or term than `visit` saw: lag, or a restore.
bool VisitLog::isClusterBehindVisit(const SavedVisit &visit) const
{
    return m_status && (m_status->position.value < std::max(visit.revision, visit.last.revision) ||
                        m_status->raftIndex < visit.log.leastIndex || m_status->term < visit.log.term);
}

Visit::History VisitLog::historyOf(const SavedVisit &visit, quint64 clusterId) const
{
    using enum Visit::History;
    if (visit.history != Unchecked)
        return visit.history;
    if (visit.clusterId != 0 && visit.clusterId != clusterId)
        return OtherCluster;
    // Another tab may still be updating `visit`, so compare only with a revision read after its last update.
    const qint64 seenAt = std::min(std::max(visit.time, visit.last.seenBy), m_readAt);
    const std::optional<qint64> reached = revisionAfter(std::max(seenAt, m_begunAt));
    if (reached && *reached < std::max(visit.revision, visit.last.revision))
        return Restored;
    if (!m_status || !LogMark::canBeMadeFrom(*m_status) || visit.log.revision == 0)
        return Unchecked;
    if (visit.log.isContradictedBy(*m_status))
        return Restored;
    if (!isClusterBehindVisit(visit))
        return Same;
    // The member is behind the visit. That proves a restore only if the member cannot be lagging: it is the
    // leader, and has caught up with a linearizable read. The first status may be older than that read.
    const bool isLeader = m_status->memberId == m_status->leaderId;
    const bool hasCaughtUp = reached && m_answers > 1 && m_status->position.value >= *reached &&
                             m_status->appliedIndex >= m_status->raftIndex;
    return isLeader && hasCaughtUp ? Restored : Unchecked;
}

void VisitLog::checkEarlierVisits()
{
    using enum Visit::History;
    constexpr int patience = 4; // how many status polls a lagging member gets to catch up
    LiveFeed &feed = m_link.keys().feed();
    if (m_state == State::ReadingFile || (m_answers == 0 && !m_isLive))
        return;
    const quint64 clusterId = m_status ? m_status->clusterId : m_isLive ? feed.clusterId() : 0;
    bool isChanged = false;
    bool isRestored = false; // visits are newest first: once one predates a restore, all the rest do
    bool isInDoubt = false;
    for (SavedVisit &visit : m_earlier) {
        if (clusterId == 0)
            break;
        Visit::History history = historyOf(visit, clusterId);
        const bool isReplaced = m_replacedScope == visit.scope;
        if (isReplaced)
            m_replacedScope.reset();
        if (visit.clusterId == clusterId && (isRestored || isReplaced || history == Restored)) {
            isRestored = true;
            history = Restored;
        }
        isInDoubt = isInDoubt || (history == Unchecked && isClusterBehindVisit(visit));
        if (isInDoubt && visit.history == Unchecked && history == Same)
            history = Unchecked;
        if (visit.history == Same && history != Same)
            feed.clock().clear();
        m_isClockDue = m_isClockDue || (history == Same) != (visit.history == Same);
        isChanged = std::exchange(visit.history, history) != history || isChanged;
    }
    // Add the visits' revision times only once the feed is live. Until then, it may still clear its clock.
    if (m_isLive && std::exchange(m_isClockDue, false))
        addVisitsToClock();
    if (isChanged && isRestored)
        synchronizeFile();
    if (m_answers >= (isInDoubt ? patience : 1) && m_state == State::Checking) {
        m_state = State::Settled;
        isChanged = true;
    }
    if (isChanged)
        emit visitsChanged();
}

void VisitLog::addVisitsToClock()
{
    std::vector<RevisionClock::Mark> marks;
    for (const SavedVisit &visit : m_earlier) {
        if (visit.history == Visit::History::Same)
            marks.insert(marks.begin(), {visit.first, visit.last});
    }
    m_link.keys().feed().clock().addEarlierMarks(marks);
}

} // namespace etcdscope
