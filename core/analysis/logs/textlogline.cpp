// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/textlogline.h"

#include "core/analysis/logs/logjson.h"
#include "core/analysis/logs/logscan.h"
#include "core/analysis/logs/logwarning.h"

#include <algorithm>

namespace etcdscope::logscan {
namespace {

/// Removes the level, such as "W | ", that etcd's old logger capnslog writes, and returns it.
std::optional<Level> takeLevel(std::string_view &text)
{
    if (!beginsWithLevel(text))
        return std::nullopt;
    const char letter = text.front();
    text.remove_prefix(std::min<size_t>(4, text.size()));
    return letter == 'C'   ? Level::Critical
           : letter == 'E' ? Level::Error
           : letter == 'W' ? Level::Warning
                           : Level::Other;
}

/// Removes a Go package prefix such as "etcdserver/api: ", if there is one.
void takePackage(std::string_view &text)
{
    std::string_view rest = text;
    takeWhile(rest, [](char c) { return isLetter(c) || isDigit(c) || c == '/'; });
    if (take(rest, ": "))
        text = rest;
}

bool isLineOfStack(std::string_view text)
{
    take(text, "#011"); // a tab, as rsyslog writes it
    takeSpaces(text);
    for (const std::string_view start : {"goroutine ", "created by ", "[signal ", "runtime stack:", "panic: ",
                                         "panic(", "...additional frames elided"}) {
        if (text.starts_with(start))
            return true;
    }
    const std::string_view word = before(text, " ");
    if (text.ends_with(')') && contains(word, "(") && contains(before(word, "("), "."))
        return true;
    const bool isSourceLocation = (contains(word, ".go:") || contains(word, ".s:")) && isDigit(word.back());
    return isSourceLocation && (word.size() == text.size() || text.substr(word.size()).starts_with(" +0x"));
}

bool readTextApplyWarning(std::string_view message, Buffers &buffers, LogLine &line)
{
    const bool isReadOnly = take(message, "read-only range ");
    if (!take(message, "request "))
        return false;
    const std::optional<std::string_view> request = takeQuoted(message);
    // Before etcd 3.3, the "took too long" line has no " with result " part.
    const std::optional<std::string_view> response =
        take(message, " with result ") ? takeQuoted(message) : "";
    if (!request || !response || !take(message, " took too long ("))
        return false;
    readApplyWarning({before(message, ")"), isReadOnly, unescaped(*request, buffers.request), *response},
                     buffers.key, line);
    return true;
}

void readTextRequestStats(std::string_view message, Buffers &buffers, LogLine &line)
{
    const auto field = [message](std::string_view name) { return before(after(message, name), ", "); };
    readRequestStats({field("time spent = "), field("remote = "), field("response type = "),
                      field("request size = "), field("response size = "),
                      after(message, "request content = ")},
                     buffers.key, line);
}

/// Parses a message of the text format into `line`. Returns false if it is none of the known messages.
bool readTextMessage(std::string_view message, Level level, Buffers &buffers, LogLine &line)
{
    if (level == Level::Critical) {
        readPanic(message, line);
    } else if (take(message, "sync duration of ")) {
        readSlowSync(before(message, ","), line);
    } else if (take(message, "apply entries took too long [")) {
        readApplyWarning({.took = before(message, " ")}, buffers.key, line);
    } else if (level == Level::Warning && message.starts_with("start time = ")) {
        readTextRequestStats(message, buffers, line);
    } else if (take(message, "alarm disarmed ")) {
        std::string_view member = after(message, "memberID:"); // this id is decimal, not hexadecimal
        readAlarm(LogLine::Kind::AlarmCleared, after(message, "alarm:"),
                  takeNumber<quint64>(member).value_or(0), line);
    } else if (message.starts_with("alarm ") && contains(message, " raised by peer ")) {
        readAlarm(LogLine::Kind::AlarmRaised, after(message, " "), idOf(after(message, " by peer ")), line);
    } else if (take(message, "finished scheduled compaction at ")) {
        readCompaction(message, line);
    } else if (message == "finished defragmenting the storage backend") {
        line.kind = LogLine::Kind::Defragmented;
    } else if (take(message, "etcd Version: ")) {
        line.kind = LogLine::Kind::Started;
        line.version = wordsOf(message);
    } else if (message.ends_with(" signal, shutting down...") && take(message, "received ")) {
        line.kind = LogLine::Kind::Stopping;
        line.words = wordsOf(before(message, " signal"));
    } else if (take(message, "name = ")) {
        line.kind = LogLine::Kind::Identity;
        line.member = wordsOf(message);
    } else if (message.starts_with("published {Name:")) {
        line.kind = LogLine::Kind::Identity;
        line.member = nameInAttributes(message);
    } else if (message.starts_with("starting member ") || message.starts_with("restarting member ")) {
        line.kind = LogLine::Kind::Identity;
        line.memberId = idOf(after(message, "member "));
        line.endedProblem = message.starts_with("restarting") ? "force-new-cluster" : nullptr;
    } else if (message == "force new cluster" || message.starts_with("forcing restart of member ")) {
        line.kind = LogLine::Kind::Other;
        setProblem("force-new-cluster", line);
    } else if ((message.ends_with(" became active") && take(message, "peer ")) ||
               take(message, "removed peer ")) {
        line.kind = LogLine::Kind::Other;
        line.endedProblem = "peer-unreachable";
        line.peerId = idOf(message);
    } else {
        return readTextApplyWarning(message, buffers, line) || readRaftMessage(message, line);
    }
    return true;
}

} // namespace

std::optional<Time> readTextLine(const Frame &frame, Buffers &buffers, LogLine &line)
{
    std::string_view text = frame.text;
    if (take(text, "panic: ") || take(text, "fatal error: ")) {
        readPanic(before(text, " [recovered"), line);
        readWarning(Level::Other, text, {}, buffers, line);
        return std::nullopt;
    }
    if (isFlagError(text)) {
        line.kind = LogLine::Kind::Other;
        readWarning(Level::Error, text, {}, buffers, line);
        return std::nullopt;
    }

    const bool isOfRaft = text.size() > 4 && isDigit(text[4]) && take(text, "raft");
    const std::optional<Time> time = takeTime(text);
    if (time)
        takeSpaces(text);
    std::optional<Level> level = takeLevel(text);
    if (time && isOfRaft)
        level = text.starts_with("FATAL: ")   ? Level::Critical
                : text.starts_with("ERROR: ") ? Level::Error
                : text.starts_with("WARN: ")  ? Level::Warning
                                              : Level::Other;
    // gRPC logs through Go's standard logger: "WARNING: 2020/01/02 15:04:05 grpc: …".
    std::string_view ofGrpc = text;
    const bool isOfGrpc =
        (take(ofGrpc, "WARNING: ") || take(ofGrpc, "INFO: ") || take(ofGrpc, "ERROR: ")) && takeTime(ofGrpc);
    const bool isOfEtcd = level || frame.isOfEtcd || isOfGrpc || text.starts_with("[WARNING] Deprecated '--");
    if (time && !isOfEtcd)
        return std::nullopt;

    // Under journald, etcd's old logger writes no time or level. So a line without a level is parsed too.
    std::string_view message = text;
    takePackage(message);
    const bool isRead = readTextMessage(message, level.value_or(frame.level), buffers, line);
    if (!isRead && (isOfEtcd || isLineOfStack(text)))
        line.kind = LogLine::Kind::Other;
    if (isOfGrpc && !text.starts_with("INFO: "))
        level = text.starts_with("ERROR: ") ? Level::Error : Level::Warning;
    // etcd 3.4 logs a failed TLS handshake ("rejected connection") at the level info. Count it anyway.
    const bool mayBeWarning = level != Level::Other || message.starts_with("rejected connection");
    if (line.kind == LogLine::Kind::Panic || (!isRead && isOfEtcd && mayBeWarning))
        readWarning(level.value_or(frame.level), isOfGrpc ? ofGrpc : message, {}, buffers, line);
    return time;
}

} // namespace etcdscope::logscan
