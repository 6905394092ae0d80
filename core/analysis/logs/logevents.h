// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logdigest.h"

#include <QHash>

#include <map>
#include <tuple>
#include <utility>
#include <vector>

namespace etcdscope {

class LogWriters;

/// Collects events from log lines, which may come in any order, and merges them into a bounded list.
class LogEvents final
{
public:
    struct Entry
    {
        LogEvent::Kind kind = LogEvent::Kind::Started;
        int writer = 0;
        qint64 begin = 0;
        qint64 end = 0;
        quint64 leaderId = 0;
        quint64 alarmedId = 0;
        qint64 term = 0;
        qint64 count = 1;
        double slowestSeconds = 0;
        QByteArray words = {};
        qint64 revision = 0;
        qint64 bytes = 0;
        bool hasFraction = false;
        bool isInOwnTerm = false; ///< for LeaderLost: the lost leader was itself elected in `term`
        QByteArray cause = {};
        quint64 peerId = 0; ///< replaces `cause` in a problem that is about one peer
        bool isOver = false;
    };

    /// Whether a sound cluster also has this problem for a moment, as in a restart. It is then no event.
    [[nodiscard]] static bool isRoutineIfBrief(const QByteArray &problem);

    void add(Entry entry);
    /// Records that the writer's `problem` has ended. `peerId` is 0 unless the problem is about one peer.
    /// The name "running" stands for the member's run, which a clean stop ends.
    void addEnd(int writer, const QByteArray &problem, quint64 peerId, qint64 time);
    /// Call this once, after LogWriters::resolveMembers(). Fills the digest's `events` and `droppedEvents`.
    void finish(const LogWriters &writers, LogDigest &digest);

private:
    void trimToNewest(size_t count);
    void addCrashLoops(const LogWriters &writers);
    void resolveProblems(const LogWriters &writers);

    std::vector<Entry> m_entries;
    // The index in m_entries of each writer's last entry of a kind. For a Problem, a hash replaces the kind.
    QHash<std::pair<int, size_t>, size_t> m_latest;
    // The time of each writer's last addEnd(), by problem and peer.
    std::map<std::tuple<int, QByteArray, quint64>, qint64> m_ends;
    qint64 m_dropped = 0;
};

} // namespace etcdscope
