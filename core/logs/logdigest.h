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
        Panic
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

struct LogFileFacts
{
    QString path = {};
    std::optional<TextFault> fault = {}; ///< what was read before it still counts
    qint64 lines = 0;                    ///< without blank ones
    qint64 notUnderstood = 0;
    qint64 begin = 0; ///< the first and the last time; 0 = none
    qint64 end = 0;
    bool isZoneAssumed = false;
    bool lacksYear = false; ///< some lines have no time because their frame names no year
    QStringList members = {};
};

/// What some logs say together. Its size is bounded, whatever theirs is.
struct LogDigest
{
    std::vector<LogFileFacts> files = {};
    std::vector<LogEvent> events = {}; ///< oldest first
    qint64 droppedEvents = 0;          ///< the oldest, beyond the limit
    /// The most time first. A request that has both kinds of line counts once.
    std::vector<SlowRequestGroup> slowRequests = {};
    SlowRequestGroup otherRequests = {}; ///< the sum of those beyond the limit of groups
};

struct LogOptions
{
    int utcOffset = 0; ///< see LogLineReader
    std::shared_ptr<std::atomic<bool>> isCancelled = {};
    std::shared_ptr<std::atomic<qint64>> bytesRead = {}; ///< of the files as they are stored
};

/// Reads files, packed or not. No line is fatal, whatever its bytes or its length. Blocks.
[[nodiscard]] LogDigest digestOfLogs(const QStringList &paths, const LogOptions &options = {});

} // namespace etcdscope
