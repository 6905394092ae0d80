// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <memory>
#include <optional>

namespace etcdscope {

enum class LogLevel { Other, Warning, Error, Critical };

/// The part of a warning or an error that a report may have.
struct LogWarning
{
    LogLevel level = LogLevel::Other; ///< Other also if the line has no level
    QByteArray message = {};          ///< with "…" in place of numbers, paths, addresses and quoted data
    QByteArray cause = {};            ///< a known phrase such as "permission denied", or a flag's error
    /// Empty, or "member-removed", "cluster-mismatch", "peer-certificate", "clock-drift", "bad-flags" or
    /// "data-locked". The IDs of findings are made of these.
    QByteArray problem = {};
};

/// What one line of etcd's own log says. What the line does not tell is empty or 0.
struct LogLine
{
    enum class Kind {
        Blank,
        NotUnderstood, ///< it is no line of etcd's log
        Other,         ///< a line of etcd that says none of the things below
        Started,       ///< `member` starts, in `version`
        Stopping,      ///< it has got a signal, which `words` names
        Identity,      ///< it tells `member`, `memberId` or both, and nothing else
        Election,      ///< the writer of the line stands for `term`
        LeaderElected, ///< `leaderId` leads in `term`
        LeaderLost,    ///< the writer, now at `term`, no longer sees `leaderId` as the leader
        SlowSync,      ///< writing the log to disk took `seconds`
        SlowRequest,   ///< "request stats": it has a `client`
        SlowApply,     ///< "apply request took too long": it has none, and may be the same request
        Panic,         ///< a panic or a fatal error; `words` is its message
        AlarmRaised,   ///< the member `alarmedId` has the alarm that `words` names
        AlarmCleared,  ///< the same
        Compacted,     ///< the writer has finished the compaction at `revision`
        Defragmented,  ///< the writer's file has shrunk by `bytes`
    };

    Kind kind = Kind::NotUnderstood;
    std::optional<qint64> time = {}; ///< milliseconds since 1970
    bool isZoneAssumed = false;      ///< neither the line nor its frame names a time zone
    bool hasFraction = false;        ///< else `time` is only the earliest that is possible within its second
    bool lacksYear = false;          ///< there is no `time` because its frame names no year
    /// The frame's name for the writer, where several logs stand in one file: a host, a Pod or a container.
    QByteArray origin = {};
    QByteArray member = {};
    quint64 memberId = 0; ///< of the writer
    QByteArray version = {};
    quint64 leaderId = 0;
    quint64 alarmedId = 0;
    qint64 term = 0;
    qint64 revision = 0;
    double seconds = 0;
    QByteArray client = {};                         ///< the address without its port
    QByteArray call = {};                           ///< as in gRPC: "Range", "Put", "Txn"
    QByteArray key = {};                            ///< the first key of the request; never a value
    bool hasRangeEnd = false;                       ///< `key` is the start of a range
    qint64 bytes = 0;                               ///< of request and answer together
    QByteArray words = {};                          ///< at most 200 bytes
    std::shared_ptr<const LogWarning> warning = {}; ///< only for Other, Identity and Panic; may be null
    bool isQuoted = false; ///< it was found inside a quoted string of an unknown format
    bool isCut = false;    ///< NotUnderstood because its end is missing, or is in the next lines
    int joinedLines = 0;   ///< so many lines before it, which were NotUnderstood, are its first parts
    /// With `isCut`: the Panic, if the line's start shows one. It counts unless the line is rejoined.
    std::shared_ptr<const LogLine> cutPanic = {};
};

/// Reads the lines of one file in their order: etcd's JSON, console and older text formats, and PD's. A
/// line may have any prefix or quoting. Another program's panic is NotUnderstood, if the prefix names it.
class LogLineReader final
{
    Q_DISABLE_COPY_MOVE(LogLineReader)

public:
    /// A time without a zone is taken as `utcOffset` seconds east of UTC. If the first time has no year, it
    /// is taken to be in `year`, unless that is 0.
    explicit LogLineReader(int utcOffset = 0, int year = 0);
    ~LogLineReader();

    /// `line` has no line end. A runtime may split a long line; then all parts but the last are Blank.
    [[nodiscard]] LogLine read(QByteArrayView line);
    /// The line of the last read() without its frame, and with its earlier parts. The console format and PD's
    /// come as JSON. Valid as long as that line, and until the next read().
    [[nodiscard]] QByteArrayView text() const;

private:
    struct State;
    const std::unique_ptr<State> m_state;
};

} // namespace etcdscope
