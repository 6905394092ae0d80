// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <memory>
#include <optional>

namespace etcdscope {

enum class LogLevel { Other, Warning, Error, Critical };

/// A logged warning or error, reduced to the parts that are safe to put into a report.
struct LogWarning
{
    LogLevel level = LogLevel::Other; ///< Other also if the line has no level
    QByteArray message = {};          ///< with "…" in place of numbers, paths, addresses and quoted data
    QByteArray cause = {};            ///< a known phrase such as "permission denied", or a flag's error
    /// Names a known problem such as "member-removed", or is empty. The report's finding IDs are "log-" plus
    /// this name; docs/command-line/report.md lists them.
    QByteArray problem = {};
};

/// One parsed line of an etcd server's log. A field that the line does not give is empty or 0.
struct LogLine
{
    enum class Kind {
        Blank,
        NotUnderstood, ///< not recognised as a line of etcd's log
        Other,         ///< a line of etcd that has none of the kinds below
        Started,       ///< `member` starts, in `version`
        Stopping,      ///< etcd has received the signal that `words` names
        Identity,      ///< the line only gives `member`, `memberId` or both
        Election,      ///< the member that wrote the line campaigns in `term`
        LeaderElected, ///< `leaderId` leads in `term`
        LeaderLost,    ///< the logging member, now at `term`, has lost its leader `leaderId`
        SlowSync,      ///< a WAL fsync took `seconds`
        SlowRequest,   ///< a "request stats" line, which names the `client`
        SlowApply,     ///< an "apply request took too long" line, which names no client
        Panic,         ///< a panic or a fatal error; `words` is its message
        AlarmRaised,   ///< the member `alarmedId` has the alarm that `words` names
        AlarmCleared,  ///< the alarm `words` of the member `alarmedId` was disarmed
        Compacted,     ///< the logging member has finished the compaction at `revision`
        Defragmented,  ///< the logging member's database file has shrunk by `bytes`
    };

    Kind kind = Kind::NotUnderstood;
    std::optional<qint64> time = {}; ///< milliseconds since 1970
    bool isZoneAssumed = false;      ///< neither the line nor its prefix has a time zone
    bool hasFraction = false;        ///< false = `time` has whole seconds, and may be up to 1 s early
    bool lacksYear = false;          ///< `time` is empty because the syslog prefix has no year
    bool isOfStartScript = false;    ///< Bitnami's image has printed it before it starts etcd
    /// The host, Pod or container that the line's prefix names. It separates several logs within one file.
    QByteArray origin = {};
    QByteArray member = {};
    quint64 memberId = 0; ///< the member that wrote the line
    QByteArray version = {};
    quint64 leaderId = 0;
    quint64 alarmedId = 0;
    quint64 peerId = 0;                 ///< the peer that is unreachable, or whose clock is `seconds` behind
    const char *endedProblem = nullptr; ///< the line shows that this LogWarning::problem of `peerId` is over
    qint64 term = 0;
    qint64 revision = 0;
    double seconds = 0;
    QByteArray client = {};                         ///< the client's address, without the port
    QByteArray call = {};                           ///< as in gRPC: "Range", "Put", "Txn"
    QByteArray key = {};                            ///< the first key of the request; never a value
    bool hasRangeEnd = false;                       ///< `key` is the start of a range
    qint64 bytes = 0;                               ///< the size of request and response together
    QByteArray words = {};                          ///< a signal, alarm or panic message; at most 200 bytes
    std::shared_ptr<const LogWarning> warning = {}; ///< may be null
    bool isQuoted = false; ///< the record was found inside a quoted string of an unknown format
    bool isCut = false;    ///< the line is NotUnderstood because it is cut off or wrapped
    int joinedLines = 0;   ///< how many preceding NotUnderstood lines were joined with this one to parse it
    /// Set if a cut-off line begins like a panic. That panic counts unless later lines complete the line.
    std::shared_ptr<const LogLine> cutPanic = {};
};

/// Parses the lines of one file in order. It knows etcd's JSON, console and older text formats, and that of
/// TiKV's PD. A line may have any prefix or quoting. A warning or panic is NotUnderstood if its prefix names
/// another program, unless that program has logged lines of etcd's server, as k3s does.
class LogLineReader final
{
    Q_DISABLE_COPY_MOVE(LogLineReader)

public:
    /// A time without a zone is taken as `utcOffset` seconds east of UTC. If the first time has no year, it
    /// is taken to be in `year`, unless that is 0.
    explicit LogLineReader(int utcOffset = 0, int year = 0);
    ~LogLineReader();

    /// `line` has no line end. If a container runtime has split a line, all parts but the last are Blank.
    [[nodiscard]] LogLine read(QByteArrayView line);
    /// The text of the last read(), without its prefix, and rejoined if it was split or wrapped. The console
    /// and PD formats are converted to JSON. Valid until the next read(), and only while that line exists.
    [[nodiscard]] QByteArrayView textOfLastLine() const;

private:
    struct State;
    const std::unique_ptr<State> m_state;
};

} // namespace etcdscope
