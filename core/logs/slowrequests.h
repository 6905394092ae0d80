// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logdigest.h"
#include "core/logs/requesthistory.h"
#include "core/logs/requestranking.h"

#include <deque>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

namespace etcdscope {

class LogEvents;
class LogWriters;

/// Counts each slow request once. etcd logs a slow apply, and then the request with its client if the whole
/// of it was slow enough too. So an apply waits for that line, and counts without a client if none comes.
class SlowRequests final
{
public:
    /// `events` is borrowed, and gets an entry for each request. For `times`, see LogOptions::requestTimes.
    SlowRequests(LogEvents &events, std::optional<LogFilter> times);

    /// A SlowApply or a SlowRequest.
    void add(const LogLine &line, int writer);
    /// Also between the parts of a file that come out of order.
    void endFile();
    /// Once, with resolved writers, and before the events are finished.
    void finish(const LogWriters &writers, LogDigest &digest);

private:
    struct Request
    {
        SlowRequestGroup group = {};
        size_t subject = 0; ///< a hash of call and key
        qint64 time = 0;
        int writer = 0;
        bool isApply = false; ///< then it is not counted yet
        int part = 0;         ///< how often endFile() was called before
    };
    using Place = std::tuple<int, size_t, bool, double, qint64>; // writer, subject, isApply, seconds, serial

    [[nodiscard]] static bool areOne(const Request &apply, const Request &request);
    [[nodiscard]] bool takeOtherLineOf(const Request &line);
    void wait(Request line);
    void endOldestWait();
    void count(const Request &request);

    LogEvents &m_events;
    const std::optional<LogFilter> m_times;
    RequestRanking m_ranking;
    RequestHistory m_history;
    std::map<Place, Request> m_waiting;
    std::deque<std::pair<qint64, Place>> m_arrivals; // with their times
    qint64 m_serial = 0;
    // A log may be rotated between the two lines of a request.
    std::vector<Request> m_firstRequests;
    std::vector<Request> m_lastApplies;
    size_t m_linesOfFile = 0;
    int m_part = 0;
};

} // namespace etcdscope
