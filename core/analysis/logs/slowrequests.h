// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logdigest.h"
#include "core/analysis/logs/requesthistory.h"
#include "core/analysis/logs/requestranking.h"

#include <deque>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

namespace etcdscope {

class LogEvents;
class LogWriters;

/// Counts each slow request once, although etcd may log it twice: first "apply request took too long", and
/// then "request stats" with the client, if the whole request was slow enough too. So an apply line waits for
/// its stats line, and counts without a client if none comes.
class SlowRequests final
{
public:
    /// `events` is borrowed, and gets an entry for each request. For `times`, see LogOptions::requestTimes.
    SlowRequests(LogEvents &events, std::optional<LogFilter> times);

    /// `line` must be a SlowApply or a SlowRequest.
    void add(const LogLine &line, int writer);
    /// Call this after each file, and between the parts of a newest-first file that is reversed in parts.
    void endFile();
    /// Call this once, after LogWriters::resolveMembers() and before LogEvents::finish().
    void finish(const LogWriters &writers, LogDigest &digest);

private:
    struct Request
    {
        SlowRequestGroup group = {};
        size_t subject = 0; ///< a hash of call and key
        qint64 time = 0;
        int writer = 0;
        bool isApply = false; ///< from an "apply request took too long" line, not from "request stats"
        int part = 0;         ///< the number of its file, or of its part of a reversed file
    };
    // The sort key of m_waiting: a Request's writer, subject, isApply and duration, then a serial number.
    using Place = std::tuple<int, size_t, bool, double, qint64>;

    [[nodiscard]] static bool areSameRequest(const Request &apply, const Request &request);
    [[nodiscard]] bool removeMatchingLine(const Request &line);
    void addWaitingLine(Request line);
    void endOldestWait();
    void countRequest(const Request &request);

    LogEvents &m_events;
    const std::optional<LogFilter> m_times;
    RequestRanking m_ranking;
    RequestHistory m_history;
    std::map<Place, Request> m_waiting;
    std::deque<std::pair<qint64, Place>> m_arrivals; // the keys of m_waiting with their times, oldest first
    qint64 m_serial = 0;
    // A log may be rotated between a request's "apply" line and its "request stats" line. So finish() pairs
    // the last apply lines of each file with the first stats lines of the other files.
    std::vector<Request> m_firstRequests;
    std::vector<Request> m_lastApplies;
    size_t m_linesOfFile = 0;
    int m_part = 0;
};

} // namespace etcdscope
