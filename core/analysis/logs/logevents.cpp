// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logevents.h"

#include "core/analysis/logs/logwriters.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>

namespace etcdscope {

namespace {

using EventEntry = LogEvents::Entry;
using EventKind = LogEvent::Kind;

constexpr size_t maxLogEvents = 10'000;
constexpr size_t maxEventEntries = 100'000; // caps the entries before those of several members are merged
constexpr qint64 eventGap = 60'000;

bool isSlowness(EventKind kind)
{
    return kind == EventKind::SlowSyncs || kind == EventKind::SlowRequests;
}

bool isFailure(EventKind kind)
{
    return kind == EventKind::Panic || kind == EventKind::Problem;
}

bool isOfAlarm(EventKind kind)
{
    return kind == EventKind::AlarmRaised || kind == EventKind::AlarmCleared;
}

QByteArray problemOf(const EventEntry &entry)
{
    if (isOfAlarm(entry.kind))
        return entry.words == "NOSPACE" ? "no-space" : entry.words == "CORRUPT" ? "corrupt" : "";
    return entry.kind == EventKind::Problem ? entry.words : QByteArray();
}

bool areNear(const EventEntry &one, const EventEntry &other)
{
    return other.begin - one.end < eventGap && one.begin - other.end < eventGap;
}

/// After etcd has logged a panic, Go prints the message again, without the error and without a time.
bool repeatsLoggedPanic(const EventEntry &entry, const EventEntry &logged)
{
    const bool startsAlike = entry.words.startsWith(logged.words) || logged.words.startsWith(entry.words);
    return startsAlike && (entry.begin == 0 || (areNear(logged, entry) && logged.words != entry.words));
}

qint64 secondOf(const EventEntry &entry)
{
    return entry.begin / 1000;
}

/// A sort key in raft's order. Within a term, the old leader is lost, members campaign, a new leader is
/// elected, and then the new leader may be lost.
auto raftOrderOf(const EventEntry &entry)
{
    return std::tuple(entry.term, entry.isInOwnTerm, entry.kind != EventKind::LeaderLost, entry.kind);
}

void preferPreciseTime(EventEntry &moment, const EventEntry &entry)
{
    if (!moment.hasFraction && entry.hasFraction && secondOf(moment) == secondOf(entry)) {
        moment.begin = moment.end = entry.begin;
        moment.hasFraction = true;
    }
}

void extendEvent(EventEntry &event, const EventEntry &entry)
{
    event.begin = std::min(event.begin, entry.begin);
    event.end = std::max(event.end, entry.end);
    event.count += entry.count;
    event.slowestSeconds = std::max(event.slowestSeconds, entry.slowestSeconds);
}

/// Merges the entries in which several members, or several files of one member, report the same event.
class EventJoiner final
{
public:
    explicit EventJoiner(const LogWriters &writers)
        : m_writers(writers)
    {
    }

    /// Entries must be added oldest first.
    void add(const EventEntry &entry)
    {
        if (entry.kind == EventKind::Election)
            addElection(entry);
        else if (entry.kind == EventKind::LeaderElected)
            addElectedLeader(entry);
        else if (entry.kind == EventKind::LeaderLost)
            addLeaderLoss(entry);
        else if (isOfAlarm(entry.kind) && entry.words == "NOSPACE")
            addNoSpaceAlarm(entry);
        else if (isOfAlarm(entry.kind) || entry.kind == EventKind::Compacted)
            addClusterEvent(entry);
        else
            addMemberEvent(entry);
    }

    /// Call this after the last add(). raft's text lines have only whole seconds, so their events may sort
    /// too early. This makes such an event later, until the events of a second are in raftOrderOf().
    void orderWithinSeconds()
    {
        std::vector<EventEntry *> ofRaft;
        for (EventEntry &event : events) {
            event.isInOwnTerm =
                event.kind == EventKind::LeaderLost && m_leaders.contains({event.leaderId, event.term});
            if (event.term > 0)
                ofRaft.push_back(&event);
        }
        std::ranges::stable_sort(ofRaft, {}, [](const EventEntry *event) {
            return std::pair(secondOf(*event), raftOrderOf(*event));
        });
        for (size_t i = 1; i < ofRaft.size(); ++i) {
            const EventEntry &before = *ofRaft[i - 1];
            EventEntry &event = *ofRaft[i];
            const bool isOutcome = event.kind == EventKind::LeaderElected &&
                                   before.kind == EventKind::Election && before.term == event.term;
            if (!event.hasFraction || isOutcome) {
                event.begin = std::max(event.begin, before.begin);
                event.end = std::max(event.end, event.begin);
            }
        }
    }

    std::vector<EventEntry> events;

private:
    template<typename Key> EventEntry *find(const std::map<Key, size_t> &latest, const Key &key)
    {
        const auto found = latest.find(key);
        return found == latest.end() ? nullptr : &events[found->second];
    }

    size_t append(const EventEntry &entry)
    {
        events.push_back(entry);
        return events.size() - 1;
    }

    void addMemberEvent(const EventEntry &entry)
    {
        const std::pair key(m_writers.memberOf(entry.writer), entry.kind);
        EventEntry *const event = find(m_ofMembers, key);
        if (event && isSlowness(entry.kind) && areNear(*event, entry))
            extendEvent(*event, entry);
        else if (!event || entry.begin == 0 || entry.begin != event->begin || event->writer == entry.writer)
            m_ofMembers[key] = append(entry);
    }

    /// A member that cannot reach its peers campaigns in term after term. Merges that into one event.
    void addElection(const EventEntry &entry)
    {
        // A follower whose clock is behind may have logged this candidate's victory already. The victory then
        // gets the time of the candidacy.
        const quint64 id = m_writers.idOf(entry.writer);
        if (EventEntry *const won = find(m_leaders, std::pair(id, entry.term));
            won && areNear(*won, entry) && m_writers.idOf(won->writer) != id) {
            won->begin = won->end = entry.begin;
            won->hasFraction = false;
        }
        const int member = m_writers.memberOf(entry.writer);
        if (EventEntry *const open = find(m_candidates, member); open && areNear(*open, entry)) {
            if (entry.term - open->term == open->count && !m_leaders.contains({id, entry.term - 1}))
                return extendEvent(*open, entry);
            if (entry.term - open->term == open->count - 1 && secondOf(entry) == open->end / 1000)
                return; // a duplicate of the last candidacy, from a second log file that overlaps
        }
        m_candidates[member] = append(entry);
    }

    /// A follower logs the same leader and term again whenever it reconnects, which is no new event. If the
    /// leader itself logs them again much later, the terms have started over, as after a restore.
    void addElectedLeader(const EventEntry &entry)
    {
        const std::pair key(entry.leaderId, entry.term);
        EventEntry *const event = find(m_leaders, key);
        const bool isOwn = m_writers.idOf(entry.writer) == entry.leaderId;
        if (event && areNear(*event, entry)) {
            preferPreciseTime(*event, entry);
            if (isOwn)
                event->writer = entry.writer;
        } else if (!event || isOwn) {
            m_leaders[key] = append(entry);
            m_candidates.clear();
        }
    }

    /// Merges "lost leader" lines only within one term. Lines with different terms may be separate losses.
    void addLeaderLoss(const EventEntry &entry)
    {
        const std::pair key(entry.leaderId, entry.term);
        if (EventEntry *const event = find(m_losses, key); event && areNear(*event, entry))
            preferPreciseTime(*event, entry);
        else
            m_losses[key] = append(entry);
    }

    /// Merges an alarm or a compaction, which every member logs when it applies the raft entry. A member that
    /// was down logs it late, just after its start.
    void addClusterEvent(const EventEntry &entry)
    {
        const std::tuple key(entry.kind, entry.words, entry.alarmedId, entry.revision);
        const int member = m_writers.memberOf(entry.writer);
        const EventEntry *const start = find(m_ofMembers, std::pair(member, EventKind::Started));
        const EventEntry *const event = find(m_ofCluster, key);
        auto &[latest, members] = m_loggers[key];
        const bool isCatchingUp = start && areNear(*start, entry);
        // If the same member logs an alarm again at another time, the alarm was raised again.
        const bool isKnown = event && (members.contains(member) ? entry.begin == latest
                                                                : entry.kind == EventKind::Compacted ||
                                                                      areNear(*event, entry) || isCatchingUp);
        if (!isKnown) {
            m_ofCluster[key] = append(entry);
            members.clear();
        }
        members.insert(member);
        latest = entry.begin;
    }

    /// Each member may raise NOSPACE for itself, and may log that many times and with two different messages.
    /// All those lines become one event. So do the lines that disarm the alarms.
    void addNoSpaceAlarm(const EventEntry &entry)
    {
        const bool isRaised = entry.kind == EventKind::AlarmRaised;
        NoSpaceChange &change = isRaised ? m_raising : m_disarming;
        const int member = m_writers.memberOf(entry.writer);
        const EventEntry *const start = find(m_ofMembers, std::pair(member, EventKind::Started));
        const bool isCatchingUp = start && areNear(*start, entry) && !change.loggers.contains(member);
        if (!change.event || change.reversers.contains(member) ||
            !(isCatchingUp || areNear(events[*change.event], entry)))
            change = {.event = append(entry)};
        change.loggers.insert(member);
        if (NoSpaceChange &opposite = isRaised ? m_disarming : m_raising; opposite.loggers.contains(member))
            opposite.reversers.insert(member);
    }

    struct NoSpaceChange
    {
        std::optional<size_t> event = {};
        std::set<int> loggers = {};
        std::set<int> reversers = {}; ///< the members in `loggers` that later logged the opposite change
    };

    using ClusterEventKey = std::tuple<EventKind, QByteArray, quint64, qint64>;

    const LogWriters &m_writers;
    NoSpaceChange m_raising;
    NoSpaceChange m_disarming;
    std::map<ClusterEventKey, size_t> m_ofCluster;
    // For each event: the time of its last line, and the members that have logged it.
    std::map<ClusterEventKey, std::pair<qint64, std::set<int>>> m_loggers;
    std::map<std::pair<int, EventKind>, size_t> m_ofMembers;
    std::map<int, size_t> m_candidates;
    std::map<std::pair<quint64, qint64>, size_t> m_leaders;
    std::map<std::pair<quint64, qint64>, size_t> m_losses;
};

} // namespace

bool LogEvents::isRoutineIfBrief(const QByteArray &problem)
{
    return problem == "peer-unreachable" || problem == "no-leader" || problem == "reads-fail" ||
           problem == "late-heartbeats" || problem == "entries-time-out";
}

void LogEvents::addEnd(int writer, const QByteArray &problem, quint64 peerId, qint64 time)
{
    if (const auto open = m_latest.constFind({writer, qHashMulti(0, problem, QByteArray(), peerId)});
        open != m_latest.cend()) {
        m_entries[*open].isOver = true;
        m_latest.erase(open);
    }
    if (m_ends.size() < maxEventEntries)
        m_ends[{writer, problem, peerId}] = time;
}

/// A member that is killed logs nothing. So a crash loop is four starts in five minutes, without a stop.
void LogEvents::addCrashLoops(const LogWriters &writers)
{
    std::map<int, std::vector<Entry>> starts;
    for (const Entry &entry : std::vector(m_entries)) {
        std::vector<Entry> &own = starts[writers.memberOf(entry.writer)];
        if (entry.kind == EventKind::Stopping)
            own.clear();
        if (entry.kind != EventKind::Started || (!own.empty() && entry.begin == own.back().begin))
            continue;
        own.push_back(entry);
        if (own.size() >= 4 && entry.begin - own[own.size() - 4].begin <= 5 * eventGap)
            add({.kind = EventKind::Problem,
                 .writer = own.front().writer,
                 .begin = entry.begin,
                 .end = entry.begin,
                 .words = "crash-loop"});
    }
}

/// Sets `isOver` from the member's later runs and files, and drops the brief problems of a sound cluster.
void LogEvents::resolveProblems(const LogWriters &writers)
{
    const auto isAlarm = [](const QByteArray &name) { return name == "no-space" || name == "corrupt"; };
    const auto keyOf = [&](int writer, const QByteArray &problem, quint64 peerId) {
        return std::tuple(isAlarm(problem) ? QString() : writers.nameOf(writer), problem, peerId);
    };
    std::map<std::tuple<QString, QByteArray, quint64>, qint64> ends;
    for (const auto &[key, time] : m_ends) {
        qint64 &latest = ends[std::apply(keyOf, key)];
        latest = std::max(latest, time);
    }
    const QHash<QString, qint64> runEnds = writers.endsOfRuns(eventGap);
    for (Entry &entry : m_entries) {
        const QByteArray problem = problemOf(entry);
        if (problem.isEmpty())
            continue;
        // Any other problem stops the member or is logged repeatedly, so a minute's run without it ends it.
        const bool staysSilently =
            isAlarm(problem) || problem == "hashes-differ" || problem == "force-new-cluster";
        const bool hasFaded =
            !staysSilently && runEnds.value(writers.nameOf(entry.writer)) - entry.end > eventGap;
        const bool hasEnded = ends[keyOf(entry.writer, problem, entry.peerId)] > entry.end;
        entry.isOver = entry.isOver || (entry.end != 0 && (hasFaded || hasEnded));
    }
    std::erase_if(m_entries, [&](const Entry &entry) {
        if (!isRoutineIfBrief(problemOf(entry)))
            return false;
        // One failed probe gives up to three lines, and may be logged after the peer has returned.
        const qint64 minLines = entry.words == "reads-fail"        ? 1
                                : entry.words == "no-leader"       ? 2
                                : entry.words == "late-heartbeats" ? 10
                                                                   : 4;
        const bool isOverOrStopped = entry.isOver || ends[keyOf(entry.writer, "running", 0)] > entry.begin;
        return entry.count < minLines || (isOverOrStopped && entry.end - entry.begin < eventGap / 2);
    });
}

void LogEvents::add(Entry entry)
{
    if (entry.kind == EventKind::LeaderElected) {
        addEnd(entry.writer, "no-leader", 0, entry.begin);
        addEnd(entry.writer, "reads-fail", 0, entry.begin);
    } else if (entry.kind == EventKind::AlarmCleared || entry.kind == EventKind::Stopping) {
        addEnd(entry.writer, isOfAlarm(entry.kind) ? problemOf(entry) : "running", 0, entry.begin);
    }
    if (isSlowness(entry.kind) || isFailure(entry.kind) || entry.kind == EventKind::Stopping) {
        const std::pair key(entry.writer, entry.kind == EventKind::Problem
                                              ? qHashMulti(0, entry.words, entry.cause, entry.peerId)
                                              : size_t(entry.kind));
        if (const auto found = m_latest.constFind(key); found != m_latest.cend()) {
            Entry &latest = m_entries[*found];
            if (entry.kind == EventKind::Panic && repeatsLoggedPanic(entry, latest))
                return;
            if (areNear(latest, entry) && latest.words == entry.words)
                return extendEvent(latest, entry);
        }
        m_latest.insert(key, m_entries.size());
    }
    m_entries.push_back(std::move(entry));
    if (m_entries.size() >= maxEventEntries)
        trimToNewest(maxEventEntries / 2);
}

void LogEvents::trimToNewest(size_t count)
{
    std::ranges::stable_sort(m_entries, {},
                             [](const Entry &entry) { return std::pair(entry.begin, raftOrderOf(entry)); });
    size_t excess = m_entries.size() - std::min(count, m_entries.size());
    m_dropped += qint64(excess);
    // Routine events must not push out the reason for an outage. So panics and problems may each fill a
    // quarter of the `count` entries, however old they are.
    std::map<EventKind, size_t> left;
    for (const Entry &entry : m_entries)
        ++left[entry.kind];
    std::erase_if(m_entries, [&](const Entry &entry) {
        const bool isDropped = excess > 0 && (!isFailure(entry.kind) || left[entry.kind]-- > count / 4);
        excess -= isDropped ? 1 : 0;
        return isDropped;
    });
    m_latest.clear();
}

void LogEvents::finish(const LogWriters &writers, LogDigest &digest)
{
    trimToNewest(maxEventEntries);
    addCrashLoops(writers);
    resolveProblems(writers);
    EventJoiner joiner(writers);
    for (const Entry &entry : m_entries)
        joiner.add(entry);
    joiner.orderWithinSeconds();
    m_entries = std::move(joiner.events);
    trimToNewest(maxLogEvents);
    digest.droppedEvents = m_dropped;
    for (const Entry &entry : m_entries) {
        const bool isOfLeader = entry.kind == EventKind::LeaderElected || entry.kind == EventKind::LeaderLost;
        const quint64 id = isOfLeader ? entry.leaderId : entry.alarmedId;
        // Without an id, the event names the line's writer.
        const bool hasId = isOfLeader || entry.alarmedId != 0;
        const QByteArray problem = entry.kind == EventKind::AlarmCleared ? QByteArray() : problemOf(entry);
        const quint64 writerId = writers.idOf(entry.writer);
        const bool isLearned = entry.kind == EventKind::LeaderElected && writerId != 0 && writerId != id;
        QStringList cause{entry.peerId != 0 ? writers.nameOfId(entry.peerId) : QString(),
                          QString::fromUtf8(entry.cause)};
        cause.removeAll(QString());
        digest.events.push_back({.kind = entry.kind,
                                 .begin = entry.begin,
                                 .end = entry.end,
                                 .member = hasId ? writers.nameOfId(id) : writers.nameOf(entry.writer),
                                 .file = writers.fileNameOf(entry.writer),
                                 .term = entry.term,
                                 .count = entry.count,
                                 .slowestSeconds = entry.slowestSeconds,
                                 .words = QString::fromUtf8(entry.words),
                                 .revision = entry.revision,
                                 .bytes = entry.bytes,
                                 .fileIndex = size_t(writers.fileOf(entry.writer)),
                                 .learnedBy = isLearned ? writers.nameOf(entry.writer) : QString(),
                                 .cause = cause.join(u": "),
                                 .problem = QString::fromUtf8(problem),
                                 .isOver = entry.isOver});
    }
}

} // namespace etcdscope
