// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logline.h"
#include "core/base/async/stoptoken.h"
#include "core/text/textinput.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <atomic>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// An event in etcd's logs, listed once even if several members log it. Times are milliseconds since 1970.
struct LogEvent
{
    enum class Kind {
        Started,
        Stopping,
        Election,
        LeaderElected,
        LeaderLost,
        SlowSyncs,
        SlowRequests,
        Panic,
        AlarmRaised, ///< `words` is "NOSPACE" or "CORRUPT"; `member` is the member that has the alarm
        AlarmCleared,
        Compacted,    ///< the history was compacted at `revision`
        Defragmented, ///< the database file has shrunk by `bytes`
        Problem,      ///< a known cause of outages; `words` is as LogWarning::problem
    };

    Kind kind = Kind::Started;
    qint64 begin = 0; ///< 0 = the log has no time for it
    /// The time of the event's last line. Repeated lines, such as a member's slow fsyncs, are one event if
    /// they are less than a minute apart. LeaderElected and LeaderLost have no duration.
    qint64 end = 0;
    /// The leader for LeaderElected and LeaderLost, an alarm's member, or else the member that wrote the
    /// line. Without a name, this is its hexadecimal id, else LogLine::origin, else the log's file name.
    QString member = {};
    QString file = {}; ///< the name of the log file, without its folder
    qint64 term = 0;   ///< an Election covers `count` consecutive terms, starting with this one
    qint64 count = 1;
    double slowestSeconds = 0;
    QString words = {}; ///< etcd's version (Started), the signal (Stopping) or the message (Panic)
    qint64 revision = 0;
    qint64 bytes = 0;     ///< freed by a defragmentation; 0 if the line does not say
    size_t fileIndex = 0; ///< the index of this event's log in LogDigest::files
    /// Set for a LeaderElected that comes from another member's log, not from the leader's own. It names that
    /// member, and `begin` is then the time at which that member learned of the leader.
    QString learnedBy = {};
    /// For a Panic or a Problem: see LogWarning::cause. For clock drift, the peer that is `slowestSeconds`
    /// behind. For any other problem of one peer, that peer, followed by the cause if its certificate is not
    /// valid.
    QString cause = {};
    QString problem = {}; ///< the LogWarning::problem that a Problem or an AlarmRaised shows
    bool isOver = false;  ///< the logs show that `problem` has ended
};

/// Counts the warnings or errors of all members that have the same level, message and cause.
struct LogWarningGroup
{
    LogWarning warning = {};
    qint64 count = 0;
    qint64 last = 0;          ///< the time of the newest line; 0 = unknown
    QString member = {};      ///< who logged the newest line, named as in LogEvent::member
    QStringList clients = {}; ///< the first five addresses whose connections were rejected
};

/// The sum of the slow requests that have the same client, gRPC call and key folder.
struct SlowRequestGroup
{
    QByteArray client = {}; ///< empty = the log does not name it
    QByteArray call = {};
    QByteArray folder = {}; ///< ends with "/"; empty if the request has no key, or the key has no folder
    qint64 count = 0;
    double seconds = 0; ///< the total duration of the requests
    double slowestSeconds = 0;
    qint64 bytes = 0;
};

/// The slow requests that one member has logged from `begin` to `end`, which may be the same millisecond.
struct SlowRequestPoint
{
    qint64 begin = 0;
    qint64 end = 0;
    double slowestSeconds = 0;
    double fastestSeconds = 0;
};

/// The chart line of one member's slowest requests. A point covers at most a second, or more in a long log.
struct SlowRequestSeries
{
    QString member = {};                       ///< named as in LogEvent::member
    std::vector<SlowRequestPoint> points = {}; ///< oldest first; gaps have no slow requests
};

/// The individual slow requests, which rankSlowRequests() needs to rank any time range.
struct KeptRequests
{
    struct Request
    {
        qint64 time = 0;
        double seconds = 0;
        qint64 bytes = 0;
        int member = 0; ///< index in `members`
        int group = 0;  ///< index in `groups`
    };

    std::vector<Request> requests = {};
    QStringList members = {};
    std::vector<SlowRequestGroup> groups = {}; ///< only `client`, `call` and `folder` are set
    /// To bound memory, requests that took at most this long were dropped. Negative = none was dropped.
    double cutoffSeconds = -1;
    bool hasRequestsWithoutTime = false; ///< a request had no timestamp, even if it is no longer kept
};

/// A log to read, with the member, time zone and year that the user has entered for it.
struct LogSource
{
    QString path = {};                   ///< for pasted text, only a name
    std::optional<QByteArray> text = {}; ///< read in place of a file
    QString member = {};                 ///< the member's name, used for lines that identify no member
    std::optional<int> utcOffset = {};   ///< for times without a zone, in place of LogOptions::utcOffset
    int year = 0;                        ///< the year of the first line, if the log has no years; 0 = unknown
    bool isStream = false; ///< a pipe or TextOptions::standardInput, which can be read only once
};

struct LogFileFacts
{
    QString path = {};
    size_t source = 0;                   ///< this log's index among the LogSources that were passed in
    std::optional<TextFault> fault = {}; ///< a read error; the lines before it still count
    qint64 lines = 0;                    ///< not counting blank lines
    qint64 notUnderstood = 0;
    qint64 begin = 0; ///< `begin` and `end` are the earliest and latest time in the log; 0 = none
    qint64 end = 0;
    bool isZoneAssumed = false;
    bool lacksYear = false; ///< some lines have no time, because their syslog prefix has no year
    QStringList members = {};
    /// The path of an earlier log of the same member that overlaps this log in time. A log that names no
    /// member may be of any member. Slow requests and fsyncs that are in both logs count twice.
    QString overlaps = {};
    std::vector<quint64> memberIds = {}; ///< the members that wrote lines or are named as leader; at most 64
    qint64 cutLines = 0;                 ///< how many of the `notUnderstood` lines are cut off
    bool hasStartScript = false;         ///< see LogLine::isOfStartScript
    qint64 wrappedLines = 0; ///< lines that were rejoined from several; each counts once in `lines`
};

/// The summary of several etcd logs. Its size is bounded, however large the logs are.
struct LogDigest
{
    std::vector<LogFileFacts> files = {};
    std::vector<LogEvent> events = {}; ///< oldest first
    qint64 droppedEvents = 0;          ///< how many old events were dropped to bound the size
    /// Sorted by total duration, longest first. A request that etcd logs in two lines counts once.
    std::vector<SlowRequestGroup> slowRequests = {};
    SlowRequestGroup otherRequests = {}; ///< the sum of the groups that did not fit into `slowRequests`
    /// One non-empty chart line per member, sorted by name. Together they have up to about 20,000 points.
    std::vector<SlowRequestSeries> slowest = {};
    KeptRequests kept = {};
    /// Panics, and the warnings and errors that may not be in `events`. Highest level first, then most
    /// frequent.
    std::vector<LogWarningGroup> warnings = {};
    qint64 otherWarnings = 0; ///< how many lines did not fit into the groups of `warnings`
};

/// Selects slow requests or log lines by time and member. `begin` and `end` are inclusive. A line without a
/// time counts as having the time 0.
struct LogFilter
{
    qint64 begin = 0;
    qint64 end = 0;
    QString member = {}; ///< as LogEvent::member; empty = all

    [[nodiscard]] bool covers(qint64 time) const { return time >= begin && time <= end; }
    bool operator==(const LogFilter &) const = default;
};

struct LogOptions
{
    int utcOffset = 0; ///< in seconds east of UTC, for times without a zone
    StopToken stop = {};
    std::shared_ptr<std::atomic<qint64>> bytesRead = {}; ///< progress, in bytes on disk
    /// If set, slow requests outside this time range are ignored. The filter's `member` has no effect.
    std::optional<LogFilter> requestTimes = {};
};

/// Reads and summarizes log files, which may be compressed. No malformed line stops the reading. Skips a log
/// that equals an earlier one or is the start of a longer one, but never a pipe. Blocks.
[[nodiscard]] LogDigest digestOfSources(const std::vector<LogSource> &sources,
                                        const LogOptions &options = {});

struct SlowRequestRanking
{
    std::vector<SlowRequestGroup> groups = {}; ///< the longest total duration first; at most 1,000
    SlowRequestGroup others = {};              ///< the sum of the groups that did not fit into `groups`
    /// If set, the ranking is incomplete: requests of at most this many seconds were dropped, and are not in
    /// `others` either. Reading the logs again with LogOptions::requestTimes keeps more requests.
    std::optional<double> cutoffSeconds = {};
};

/// Ranks the slow requests that match `filter`. Takes up to some tens of milliseconds for the largest logs.
[[nodiscard]] SlowRequestRanking rankSlowRequests(const LogDigest &digest, const LogFilter &filter);

} // namespace etcdscope
