// SPDX-License-Identifier: Apache-2.0
#include "core/logs/logevents.h"

#include "core/logs/logwriters.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace etcdscope {

namespace {

using EventEntry = LogEvents::Entry;
using EventKind = LogEvent::Kind;

constexpr size_t maxLogEvents = 10'000;
constexpr size_t maxEventEntries = 100'000; // before those of several members are joined
constexpr qint64 eventGap = 60'000;

bool isSlowness(EventKind kind)
{
    return kind == EventKind::SlowSyncs || kind == EventKind::SlowRequests;
}

bool areNear(const EventEntry &one, const EventEntry &other)
{
    return other.begin - one.end < eventGap && one.begin - other.end < eventGap;
}

void extendEvent(EventEntry &event, const EventEntry &entry)
{
    event.begin = std::min(event.begin, entry.begin);
    event.end = std::max(event.end, entry.end);
    event.count += entry.count;
    event.slowestSeconds = std::max(event.slowestSeconds, entry.slowestSeconds);
}

/// Joins what several members, or several files of one member, say of the same thing.
class EventJoiner final
{
public:
    explicit EventJoiner(const LogWriters &writers)
        : m_writers(writers)
    {
    }

    /// Oldest first.
    void add(const EventEntry &entry)
    {
        if (entry.kind == EventKind::Election)
            addElection(entry);
        else if (entry.kind == EventKind::LeaderElected)
            addLeader(entry);
        else if (entry.kind == EventKind::LeaderLost)
            addLoss(entry);
        else
            addOfMember(entry);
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

    void addOfMember(const EventEntry &entry)
    {
        const std::pair key(m_writers.memberOf(entry.writer), entry.kind);
        EventEntry *const event = find(m_ofMembers, key);
        if (event && isSlowness(entry.kind) && areNear(*event, entry))
            extendEvent(*event, entry);
        else if (!event || entry.begin == 0 || entry.begin != event->begin || event->writer == entry.writer)
            m_ofMembers[key] = append(entry);
    }

    /// A member that is cut off stands for term after term. That is one event until somebody leads.
    void addElection(const EventEntry &entry)
    {
        if (EventEntry *const same = find(m_elections, entry.term); same && areNear(*same, entry)) {
            same->end = std::max(same->end, entry.end);
            return;
        }
        const int member = m_writers.memberOf(entry.writer);
        if (EventEntry *const open = find(m_candidates, member); open && areNear(*open, entry)) {
            extendEvent(*open, entry);
            open->term = entry.term;
        } else {
            m_candidates[member] = append(entry);
        }
        m_elections[entry.term] = m_candidates[member];
    }

    /// A follower logs the same leader and term again whenever it comes back. When the leader itself does
    /// that, the terms have begun anew, as after a restore.
    void addLeader(const EventEntry &entry)
    {
        const std::pair key(entry.leaderId, entry.term);
        EventEntry *const event = find(m_leaders, key);
        if (event && areNear(*event, entry)) {
            event->end = std::max(event->end, entry.end);
        } else if (!event || m_writers.idOf(entry.writer) == entry.leaderId) {
            m_leaders[key] = append(entry);
            m_candidates.clear();
            m_losses.erase(entry.leaderId);
        }
    }

    /// Members name different terms for one loss: the old one, or the one that they have just heard of.
    void addLoss(const EventEntry &entry)
    {
        if (EventEntry *const event = find(m_losses, entry.leaderId); event && areNear(*event, entry))
            event->end = std::max(event->end, entry.end);
        else
            m_losses[entry.leaderId] = append(entry);
    }

    const LogWriters &m_writers;
    std::map<std::pair<int, EventKind>, size_t> m_ofMembers;
    std::map<qint64, size_t> m_elections;
    std::map<int, size_t> m_candidates;
    std::map<std::pair<quint64, qint64>, size_t> m_leaders;
    std::map<quint64, size_t> m_losses;
};

} // namespace

void LogEvents::add(Entry entry)
{
    if (isSlowness(entry.kind) || entry.kind == EventKind::Stopping || entry.kind == EventKind::Panic) {
        const std::pair key(entry.writer, int(entry.kind));
        if (const auto found = m_latest.constFind(key); found != m_latest.cend()) {
            Entry &latest = m_entries[*found];
            // Go repeats the logged message of a panic, without a time.
            if (entry.kind == EventKind::Panic && entry.begin == 0 && entry.words.startsWith(latest.words))
                return;
            if (areNear(latest, entry) && latest.words == entry.words)
                return extendEvent(latest, entry);
        }
        m_latest.insert(key, m_entries.size());
    }
    m_entries.push_back(std::move(entry));
    if (m_entries.size() >= maxEventEntries)
        keepNewest(maxEventEntries / 2);
}

void LogEvents::keepNewest(size_t count)
{
    // Within a millisecond, a leader is lost before the election that brings the next.
    std::ranges::stable_sort(m_entries, {}, [](const Entry &entry) {
        return std::tuple(entry.begin, entry.term, entry.kind != EventKind::LeaderLost, entry.kind);
    });
    const auto excess = qint64(m_entries.size() - std::min(count, m_entries.size()));
    m_entries.erase(m_entries.begin(), m_entries.begin() + excess);
    m_dropped += excess;
    m_latest.clear();
}

void LogEvents::finish(const LogWriters &writers, LogDigest &digest)
{
    keepNewest(maxEventEntries);
    EventJoiner joiner(writers);
    for (const Entry &entry : m_entries)
        joiner.add(entry);
    m_entries = std::move(joiner.events);
    keepNewest(maxLogEvents);
    digest.droppedEvents = m_dropped;
    for (const Entry &entry : m_entries) {
        const bool isOfLeader = entry.kind == EventKind::LeaderElected || entry.kind == EventKind::LeaderLost;
        digest.events.push_back(
            {.kind = entry.kind,
             .begin = entry.begin,
             .end = entry.end,
             .member = isOfLeader ? writers.nameOfId(entry.leaderId) : writers.nameOf(entry.writer),
             .file = writers.fileNameOf(entry.writer),
             .term = entry.term,
             .count = entry.count,
             .slowestSeconds = entry.slowestSeconds,
             .words = QString::fromUtf8(entry.words)});
    }
}

} // namespace etcdscope
