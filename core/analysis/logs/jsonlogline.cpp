// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/jsonlogline.h"

#include "core/analysis/logs/logjson.h"
#include "core/analysis/logs/logscan.h"
#include "core/analysis/logs/logwarning.h"

#include <algorithm>
#include <array>

namespace etcdscope::logscan {
namespace {

/// Reads the rest of a JSON object, and returns the values of the `wanted` fields. A missing field is empty.
template<typename... Names> auto valuesOfMembers(JsonMembers &members, const Names &...wanted)
{
    const std::array names{std::string_view(wanted)...};
    std::array<std::string_view, sizeof...(Names)> values;
    for (size_t found = 0; found < names.size() && members.next();) {
        for (size_t i = 0; i < names.size(); ++i) {
            if (members.name() == names[i]) {
                values[i] = members.value();
                ++found;
                break;
            }
        }
    }
    return values;
}

void readJsonWarning(std::string_view level, std::string_view message, JsonMembers members, Buffers &buffers,
                     LogLine &line)
{
    const LogLevel known = line.kind == LogLine::Kind::Panic       ? LogLevel::Critical
                           : level == "error" || level == "dpanic" ? LogLevel::Error
                           : level == "warn"                       ? LogLevel::Warning
                                                                   : LogLevel::Other;
    if (known == LogLevel::Other && !message.starts_with("db file is flocked"))
        return;
    const auto [error, variable, peer, member, drift, address] =
        valuesOfMembers(members, "error", "environment-variable", "remote-peer-id", "remote-member-id",
                        "clock-drift", "remote-addr");
    readWarning(known, unescaped(message, buffers.request),
                unescaped(error.empty() ? variable : error, buffers.key), buffers, line);
    readPeerProblem(peer.empty() ? member : peer, drift, line);
    if (message.starts_with("rejected connection"))
        line.client = wordsOf(addressWithoutPort(address));
}

void readJsonMessage(std::string_view level, std::string_view message, JsonMembers &members, Buffers &buffers,
                     LogLine &line)
{
    const JsonMembers details = members;
    line.kind = LogLine::Kind::Other;
    if (level == "panic" || level == "fatal") {
        const auto [error] = valuesOfMembers(members, "error");
        std::string whole(message);
        if (!error.empty())
            whole.append(": ").append(error);
        readPanic(unescaped(whole, buffers.request), line);
    } else if (message == "request stats") {
        if (level != "warn") // only "warn" means slow: at the debug level, etcd logs every request
            return;
        const auto [spent, remote, method, requestSize, responseSize, request] =
            valuesOfMembers(members, "time spent", "remote", "response type", "request size", "response size",
                            "request content");
        readRequestStats(
            {spent, remote, method, requestSize, responseSize, unescaped(request, buffers.request)},
            buffers.key, line);
    } else if (message == "apply request took too long") {
        const auto [took, prefix, request, response] =
            valuesOfMembers(members, "took", "prefix", "request", "response");
        readApplyWarning(
            {took, prefix.starts_with("read-only"), unescaped(request, buffers.request), response},
            buffers.key, line);
    } else if (message == "slow fdatasync") {
        readSlowSync(valuesOfMembers(members, "took")[0], line);
    } else if (message == "alarm raised" || message == "alarm disarmed") {
        const auto [alarm, from] = valuesOfMembers(members, "alarm", "from");
        readAlarm(message == "alarm raised" ? LogLine::Kind::AlarmRaised : LogLine::Kind::AlarmCleared, alarm,
                  idOf(from), line);
    } else if (message == "message exceeded backend quota; raising alarm") {
        readAlarm(LogLine::Kind::AlarmRaised, "NOSPACE", 0, line);
    } else if (message == "finished scheduled compaction") {
        readCompaction(valuesOfMembers(members, "compact-revision")[0], line);
    } else if (message == "finished defragmenting directory" || message == "defragmented") {
        std::string_view change = valuesOfMembers(members, "current-db-size-bytes-diff")[0];
        line.kind = LogLine::Kind::Defragmented;
        line.bytes = take(change, "-") ? std::max<qint64>(0, takeNumber<qint64>(change).value_or(0)) : 0;
    } else if (message == "starting an etcd server") {
        const auto [version, name, isForced] =
            valuesOfMembers(members, "etcd-version", "name", "force-new-cluster");
        line.kind = LogLine::Kind::Started;
        line.version = wordsOf(version);
        line.member = wordsOf(unescaped(name, buffers.request));
        if (isForced == "true")
            setProblem("force-new-cluster", line);
    } else if (message == "forcing restart member") {
        setProblem("force-new-cluster", line);
    } else if (message == "peer became active" || message == "removed remote peer") {
        const auto [active, removed] = valuesOfMembers(members, "peer-id", "removed-remote-peer-id");
        line.endedProblem = "peer-unreachable";
        line.peerId = idOf(active.empty() ? removed : active);
    } else if (message == "Running: ") { // the flags name the member even if etcd then fails
        line.member = wordsOf(before(after(valuesOfMembers(members, "args")[0], "\"--name="), "\""));
        line.kind = line.member.isEmpty() ? LogLine::Kind::Other : LogLine::Kind::Identity;
    } else if (message == "received signal; shutting down") {
        line.kind = LogLine::Kind::Stopping;
        line.words = wordsOf(valuesOfMembers(members, "signal")[0]);
    } else if (message == "published local member to cluster through raft" ||
               message == "restarting local member") {
        const auto [id, attributes] = valuesOfMembers(members, "local-member-id", "local-member-attributes");
        line.kind = LogLine::Kind::Identity;
        line.memberId = idOf(id);
        line.member = nameInAttributes(unescaped(attributes, buffers.request));
        line.endedProblem = message.starts_with("restarting") ? "force-new-cluster" : nullptr;
    } else if (!readRaftMessage(message, line) && members.next() && members.name() == "local-member-id") {
        // Many lines start with "local-member-id". It names the member even if the log's start is missing.
        line.kind = LogLine::Kind::Identity;
        line.memberId = idOf(members.value());
    }
    if (line.kind == LogLine::Kind::Other || line.kind == LogLine::Kind::Identity ||
        line.kind == LogLine::Kind::Panic)
        readJsonWarning(level, message, details, buffers, line);
}

/// Reads a line in which "msg" precedes "level" or "ts", because a log collector has sorted the fields.
std::optional<Time> readReorderedLine(std::string_view text, std::string_view message, Buffers &buffers,
                                      LogLine &line)
{
    JsonMembers all(text);
    auto [level, stamp] = valuesOfMembers(all, "level", "ts");
    std::optional<Time> time = takeTime(stamp);
    if (!time)
        time = timeOfNumber(stamp);
    if (JsonMembers members(text); !level.empty() && time)
        readJsonMessage(level, message, members, buffers, line);
    return time;
}

} // namespace

std::optional<Time> readJsonLine(std::string_view text, Buffers &buffers, LogLine &line)
{
    if (!text.ends_with('}'))
        return std::nullopt;
    // zap writes the level and the time before the message, and the details after it.
    std::string_view level;
    std::optional<Time> time;
    for (JsonMembers members(text); members.next();) {
        std::string_view value = members.value();
        if (members.name() == "level") {
            level = value;
        } else if (members.name() == "ts") {
            time = members.isString() ? takeTime(value) : timeOfNumber(value);
        } else if (members.name() == "msg") {
            if (level.empty() || !time)
                return readReorderedLine(text, value, buffers, line);
            readJsonMessage(level, value, members, buffers, line);
            break;
        }
    }
    return time;
}

} // namespace etcdscope::logscan
