// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logrecord.h"

#include "core/analysis/logs/logjson.h"
#include "core/analysis/logs/logscan.h"
#include "core/analysis/logs/logwarning.h"

#include <algorithm>
#include <utility>

namespace etcdscope::logscan {
namespace {

/// The fields before the message, in zap's console format and in the log format of TiKV's PD.
struct RecordHead
{
    std::string_view time = {};
    std::string_view zone = {};
    std::string_view level = {};
    std::string_view caller = {};
};

std::string_view takeRecordTime(std::string_view &text)
{
    const std::string_view whole = text;
    return whole.substr(0, takeTime(text) ? whole.size() - text.size() : 0);
}

bool isLevelWord(std::string_view word)
{
    return word.size() <= 7 && isOneOf(lowerCase(word), {"debug", "info", "warn", "warning", "error",
                                                         "dpanic", "panic", "fatal"});
}

std::optional<RecordHead> takeConsoleHead(std::string_view &text)
{
    RecordHead head{.time = takeRecordTime(text)};
    if (head.time.empty() || !isLevelWord(head.level = takeWord(text)))
        return std::nullopt;
    head.caller = takeWord(text);
    if (!contains(head.caller, ".go:")) // that word was the logger's name, and the caller follows it
        head.caller = takeWord(text);
    takeSpaces(text);
    return contains(head.caller, ".go:") ? std::optional(head) : std::nullopt;
}

/// Parses the start of a line of TiKV's PD: "[2026/03/11 09:10:00.000 +00:00] [INFO] [etcd.go:300]"
std::optional<RecordHead> takePdHead(std::string_view &text)
{
    const auto takeField = [&text] {
        const std::string_view field = takeWhile(text, [](char c) { return c != ']' && c != ' '; });
        return take(text, "]") ? field : std::string_view();
    };
    RecordHead head;
    if (!take(text, "[") || (head.time = takeRecordTime(text)).empty() || !take(text, " "))
        return std::nullopt;
    head.zone = takeField();
    head.level = take(text, " [") ? takeField() : "";
    head.caller = take(text, " [") ? takeField() : "";
    return isLevelWord(head.level) && contains(head.caller, ".go:") ? std::optional(head) : std::nullopt;
}

void appendJsonString(std::string &json, std::string_view text)
{
    json += '"';
    for (const char c : text) {
        if (c == '"' || c == '\\')
            json += '\\';
        json += c;
    }
    json += '"';
}

/// Moves a name or value of a TiKV PD log line from `text` to `json`. PD quotes it only where necessary.
void appendPdString(std::string &json, std::string_view &text)
{
    if (const std::optional<std::string_view> quoted = takeQuoted(text))
        json.append(1, '"').append(*quoted).append(1, '"');
    else
        appendJsonString(json, takeWhile(text, [](char c) { return c != ']' && c != '='; }));
}

bool isJsonRecord(std::string_view text)
{
    int found = 0;
    for (JsonMembers members(text); found < 3 && members.next();)
        found += isOneOf(members.name(), {"level", "ts", "msg"}) ? 1 : 0;
    return found == 3;
}

bool beginsTextRecord(std::string_view text)
{
    std::string_view rest = text;
    if (text.starts_with('['))
        return takePdHead(rest).has_value();
    const bool isOfRaft = take(rest, "raft");
    if (!takeTime(rest))
        return text.starts_with("panic: ") || text.starts_with("fatal error: ") || isFlagError(text);
    takeSpaces(rest);
    return isOfRaft || beginsWithLevel(rest) || isConsoleLine(text);
}

/// Guesses the program and host from a prefix of unknown format: the last name is the program, and the one
/// before is its host or Pod. That fits syslog's "host etcd[7]:", stern's "pod container" and Talos' "node:".
void readUnknownPrefix(std::string_view prefix, Frame &frame)
{
    std::string_view origin;
    std::string_view program;
    for (prefix = prefix.substr(0, prefix.find_first_of("\"{")); !prefix.empty();) {
        std::string_view word = takeWord(prefix);
        take(word, "[");
        if (const std::optional<Time> time = takeTime(word); time && time->hasZone && !frame.time)
            frame.time = time;
        const std::string_view name = takeWhile(word, [](char c) { return isNameByte(c) || c == '/'; });
        const bool isWholeName = !name.empty() && (word.empty() || contains(":[]|,", word.substr(0, 1)));
        if (!isWholeName || isLevelWord(name) || isOneOf(name, {"stdout", "stderr", "F", "UTC"}))
            continue;
        if (isDigit(name.front()) && std::ranges::count(name, '.') == 3) {
            origin = name;
        } else if (isLetter(name.front())) {
            origin = !program.empty() && program.front() >= 'a' ? program : origin;
            program = name;
        }
    }
    if (frame.origin.empty())
        frame.origin = origin.empty() && program != "etcd" && program >= "a" ? program : origin;
    if (frame.program.empty())
        frame.program = program;
}

} // namespace

void readCollectorFields(std::string_view text, Frame &frame)
{
    const auto fill = [text](std::string_view &name, std::initializer_list<std::string_view> marks) {
        for (const std::string_view mark : marks) {
            std::string_view value = name.empty() ? after(text, mark) : name;
            name = takeWhile(value, [](char c) { return isNameByte(c) || c == '/'; });
        }
    };
    fill(frame.origin, {R"("pod_name":")", R"("pod":")", R"("hostname":")", R"("host":")"});
    fill(frame.program, {" component=", R"("component":")", R"("container_name":")", R"("container":")"});
}

bool RecordFinder::narrowToEtcdRecord(Frame &frame)
{
    Frame found;
    if (!findIn(frame.text, 0, found))
        return false;
    frame.text = withoutTrailingSpace(found.text);
    frame.origin = found.origin.empty() ? frame.origin : found.origin;
    frame.program = found.program.empty() ? frame.program : found.program;
    frame.time = frame.time ? frame.time : found.time;
    frame.isOfEtcd = frame.isOfEtcd || found.isOfEtcd;
    frame.isQuoted = found.isQuoted;
    if (found.isOfEtcd && !frame.time && !frame.yearlessTime)
        frame.yearlessTime.emplace(); // the syslog prefix has a date that cannot be parsed
    return true;
}

bool RecordFinder::findIn(std::string_view text, size_t depth, Frame &found)
{
    const auto accept = [&](size_t begin, std::string_view record) {
        found.text = record;
        readCollectorFields(text.substr(0, begin), found);
        readUnknownPrefix(text.substr(0, begin), found);
        return true;
    };
    constexpr int maxObjects = 16; // limits the attempts, because each may scan the rest of the line
    size_t at = text.find("{\"");
    for (int tries = 0; at != std::string_view::npos && tries < maxObjects; ++tries) {
        const std::string_view rest = text.substr(at);
        if (const std::string_view object = objectAt(rest); isJsonRecord(object))
            return accept(at, object);
        if (isCutRecord(rest))
            return accept(at, rest);
        at = text.find("{\"", at + 1);
    }
    const bool mayUnquote = depth < m_unquoted.size();
    if (mayUnquote && contains(text, R"({""level"")")) { // a CSV cell, whose quotes are doubled
        std::string &cell = m_unquoted[depth];
        cell.clear();
        for (at = 0; at < text.size(); at += text.substr(at).starts_with("\"\"") ? 2 : 1)
            cell += text[at];
        return found.isQuoted = findIn(cell, depth + 1, found);
    }
    for (at = 0; at < text.size(); ++at) {
        std::string_view rest = text.substr(at);
        if (mayUnquote && (rest.front() == '"' || rest.starts_with("{\\"))) {
            const std::optional<std::string_view> quoted = takeQuoted(rest);
            const std::string_view content = quoted.value_or(rest.substr(rest.starts_with('"') ? 1 : 0));
            if (findIn(unescaped(content, m_unquoted[depth]), depth + 1, found)) {
                found.isQuoted = true;
                readCollectorFields(quoted ? rest : "", found);
                return accept(at, found.text);
            }
            at += content.size() + 1;
        } else if (at == 0 || !isNameByte(text[at - 1])) {
            if (beginsTextRecord(rest))
                return accept(at, rest);
            // Under journald, etcd 3.4 logs no time or level. Only the prefix "etcd[PID]: " marks its lines.
            found.isOfEtcd = take(rest, "etcd[") && !takeWhile(rest, isDigit).empty() && take(rest, "]: ");
            if (found.isOfEtcd)
                return accept(text.size() - rest.size(), rest);
        }
    }
    return false;
}

bool isConsoleLine(std::string_view text)
{
    return takeConsoleHead(text).has_value();
}

std::string_view asJsonRecord(std::string_view text, std::string &buffer)
{
    std::string_view rest = text;
    const bool isOfPd = text.starts_with('[');
    const std::optional<RecordHead> head = isOfPd ? takePdHead(rest) : takeConsoleHead(rest);
    if (!head)
        return text;
    std::string json = R"({"level":")" + lowerCase(head->level) + R"(","ts":)";
    json.reserve(text.size() + 100);
    appendJsonString(json, std::string(head->time).append(head->zone));
    appendJsonString(json.append(R"(,"caller":)"), head->caller);
    json += R"(,"msg":)";
    if (isOfPd) {
        take(rest, " [");
        appendPdString(json, rest);
        while (take(rest, "] [")) {
            appendPdString(json.append(","), rest);
            take(rest, "=");
            appendPdString(json.append(":"), rest);
        }
        json += rest.starts_with(']') ? "}" : "";
    } else {
        // In zap's console format, a tab separates the message from the JSON fields. Pasted text has a space.
        const size_t fields = std::min(rest.find("\t{\""), rest.find(" {\""));
        appendJsonString(json, withoutTrailingSpace(rest.substr(0, fields)));
        json += fields == std::string_view::npos ? "}" : ",";
        json += fields == std::string_view::npos ? "" : rest.substr(fields + 2);
    }
    return buffer = std::move(json); // `buffer` is assigned last, because `text` may point into it
}

} // namespace etcdscope::logscan
