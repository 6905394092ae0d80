// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/logs/logline.h"
#include "core/text/textinput.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <atomic>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Something that logs tell of, once however many members have logged it. Times are milliseconds since 1970.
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
        AlarmRaised,  ///< `words` is "NOSPACE" or "CORRUPT"; `member` is the member that has the alarm
        AlarmCleared, ///< the same
        Compacted,    ///< at `revision`
        Defragmented, ///< the file has shrunk by `bytes`
        Problem,      ///< `words` is as LogWarning::problem
    };

    Kind kind = Kind::Started;
    qint64 begin = 0; ///< 0 = the log has no time for it
    /// Of the last line; a member's lines of one kind that are less than a minute apart are one event. The
    /// two kinds about a leader are one moment.
    qint64 end = 0;
    /// Who wrote it; for the two kinds about a leader, that leader. A name, else an id in hexadecimal, else
    /// the origin of the line, else the name of the file.
    QString member = {};
    QString file = {}; ///< without its folder
    qint64 term = 0;   ///< an Election is for `count` terms in a row, of which this is the first
    qint64 count = 1;
    double slowestSeconds = 0;
    QString words = {}; ///< the version, the signal, or the message of a panic
    qint64 revision = 0;
    qint64 bytes = 0;     ///< 0 also where the line does not tell
    size_t fileIndex = 0; ///< of `file`, in LogDigest::files
    /// Of a LeaderElected that the leader's own log does not tell: the member that learned of it at `begin`.
    QString learnedBy = {};
    QString cause = {}; ///< of a Panic or a Problem, as LogWarning::cause
};

/// The warnings or errors with one level, message and cause, of all members.
struct LogWarningGroup
{
    LogWarning warning = {};
    qint64 count = 0;
    qint64 last = 0;     ///< the time of the newest; 0 = none
    QString member = {}; ///< of the newest, as LogEvent::member
};

/// The slow requests of one client, call and folder.
struct SlowRequestGroup
{
    QByteArray client = {}; ///< empty = the log does not name it
    QByteArray call = {};
    QByteArray folder = {}; ///< ends with "/"; empty = the request has no key, or its key no folder
    qint64 count = 0;
    double seconds = 0; ///< of all together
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

/// The slowest request of one member over time. A point covers at most a second; in a long log, more.
struct SlowRequestSeries
{
    QString member = {};                       ///< as LogEvent::member
    std::vector<SlowRequestPoint> points = {}; ///< oldest first; no slow request was logged between them
};

/// Single requests, for rankSlowRequests().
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
    std::vector<SlowRequestGroup> groups = {}; ///< only their names
    /// With too many requests, those that took at most this long are not kept. Negative = all are.
    double cutoffSeconds = -1;
    bool hasRequestsWithoutTime = false; ///< also among those that are not kept
};

/// A log, with what the user has said about it.
struct LogSource
{
    QString path = {};                   ///< for pasted text, only a name
    std::optional<QByteArray> text = {}; ///< read in place of a file
    QString member = {};                 ///< for lines whose writer is not known
    std::optional<int> utcOffset = {};   ///< for times without a zone, in place of LogOptions::utcOffset
    int year = 0;                        ///< of the first line, if that has none
    bool isStream = false; ///< a pipe or TextOptions::standardInput, which can be read only once
};

struct LogFileFacts
{
    QString path = {};
    size_t source = 0; ///< its place among the logs that were given; one that is left out has no facts
    std::optional<TextFault> fault = {}; ///< what was read before it still counts
    qint64 lines = 0;                    ///< without blank ones
    qint64 notUnderstood = 0;
    qint64 begin = 0; ///< the first and the last time; 0 = none
    qint64 end = 0;
    bool isZoneAssumed = false;
    bool lacksYear = false; ///< some lines have no time because their frame names no year
    QStringList members = {};
    /// The path of an earlier log that overlaps this one in time and is of the same member, or may be because
    /// one of them names none. What both tell of counts twice.
    QString overlaps = {};
    std::vector<quint64> memberIds = {}; ///< of its writers and of the leaders that they name; at most 64
    qint64 cutLines = 0;                 ///< those of `notUnderstood` that lack their end
    qint64 wrappedLines = 0;             ///< were joined from several, and count once in `lines`
};

/// What some logs say together. Its size is bounded, whatever theirs is.
struct LogDigest
{
    std::vector<LogFileFacts> files = {};
    std::vector<LogEvent> events = {}; ///< oldest first
    qint64 droppedEvents = 0;          ///< the oldest, beyond the limit; panics and problems go last
    /// The most time first. A request that has both kinds of line counts once.
    std::vector<SlowRequestGroup> slowRequests = {};
    SlowRequestGroup otherRequests = {};         ///< the sum of those beyond the limit of groups
    std::vector<SlowRequestSeries> slowest = {}; ///< by name; none is empty; about 20,000 points in all
    KeptRequests kept = {};
    /// Panics, and the warnings and errors that are no event. The highest level first, then the most
    /// frequent.
    std::vector<LogWarningGroup> warnings = {};
    qint64 otherWarnings = 0; ///< lines beyond the limit of groups
};

/// Which slow requests or lines are meant. Both times are included; 0 stands for lines without a time.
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
    int utcOffset = 0; ///< see LogLineReader
    std::shared_ptr<std::atomic<bool>> isCancelled = {};
    std::shared_ptr<std::atomic<qint64>> bytesRead = {}; ///< of the files as they are stored
    std::optional<LogFilter> requestTimes =
        {}; ///< slow requests of other times are ignored; all members count
};

/// Reads files, packed or not. No line is fatal, whatever its bytes or its length. A log is left out if
/// its text is that of an earlier one, or the start of a longer one; streams are not compared. Blocks.
[[nodiscard]] LogDigest digestOfLogs(const QStringList &paths, const LogOptions &options = {});
[[nodiscard]] LogDigest digestOfSources(const std::vector<LogSource> &sources,
                                        const LogOptions &options = {});

struct SlowRequestRanking
{
    std::vector<SlowRequestGroup> groups = {}; ///< the most time first; at most 1,000
    SlowRequestGroup others = {};              ///< the sum of the groups beyond these
    /// Requests of at most this many seconds are missing, also in `others`. Nothing = none is missing.
    /// Reading again with LogOptions::requestTimes keeps more of them.
    std::optional<double> cutoffSeconds = {};
};

/// Ranks the slow requests of one event or span. Takes up to some tens of milliseconds for the largest logs.
[[nodiscard]] SlowRequestRanking rankSlowRequests(const LogDigest &digest, const LogFilter &filter);

} // namespace etcdscope
