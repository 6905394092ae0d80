// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logframe.h"

#include "core/analysis/logs/logjson.h"
#include "core/analysis/logs/logrecord.h"
#include "core/analysis/logs/logscan.h"

namespace etcdscope::logscan {
namespace {

constexpr size_t maxJoinedSize = 4 * 1024 * 1024;
constexpr size_t dockerPartSize = 16 * 1024;

std::string_view takeHostName(std::string_view &text)
{
    return takeWhile(text, isNameByte);
}

void takeColours(std::string_view &text)
{
    while (take(text, "\x1b[")) {
        takeWhile(text, [](char c) { return isDigit(c) || c == ';'; });
        take(text, "m");
    }
}

/// Parses and removes the prefix "[pod/etcd-a/etcd] " of kubectl, or "etcd-a  | " of docker compose.
void readNameFrame(Frame &frame)
{
    std::string_view rest = frame.text;
    const bool isOfPod = take(rest, "[pod/");
    takeColours(rest);
    const std::string_view name = takeHostName(rest);
    if (name.empty() || beginsWithLevel(frame.text))
        return;
    const std::string_view program = isOfPod && take(rest, "/") ? takeHostName(rest) : name;
    takeSpaces(rest);
    if (!take(rest, isOfPod ? "]" : "|"))
        return;
    takeColours(rest);
    take(rest, " ");
    takeColours(rest);
    frame.origin = name;
    frame.program = program;
    frame.text = rest;
}

/// Parses and removes syslog's prefix "host etcd[812]: ". With `needsProcessId`, other programs than etcd
/// must have the "[812]". Otherwise "fatal error: " after an ISO time would pass for a host and a program.
void readSyslogFrame(Frame &frame, bool needsProcessId)
{
    std::string_view rest = frame.text;
    const std::string_view host = takeHostName(rest);
    if (host.empty() || !take(rest, " "))
        return;
    const std::string_view program = takeHostName(rest);
    const bool hasProcessId = take(rest, "[") && !takeWhile(rest, isDigit).empty() && take(rest, "]");
    if (!take(rest, ":") || (needsProcessId && !hasProcessId && program != "etcd"))
        return;
    take(rest, " ");
    frame.origin = host;
    frame.program = program;
    frame.isOfEtcd = program == "etcd";
    frame.text = rest;
}

/// journald's JSON writes a message that is not printable UTF-8 as an array of byte values. This decodes it.
std::string_view bytesOfJsonArray(std::string_view array, std::string &buffer)
{
    buffer.clear();
    while (take(array, "[") || take(array, ",")) {
        takeSpaces(array);
        if (const std::optional<uchar> byte = takeNumber<uchar>(array))
            buffer += char(*byte);
        takeSpaces(array);
    }
    return buffer;
}

std::optional<Time> timeOfMicroseconds(std::string_view text)
{
    if (text.size() > 17) // microseconds with more digits would be thousands of years ahead
        return std::nullopt;
    const std::optional<quint64> microseconds = takeNumber<quint64>(text);
    if (!microseconds)
        return std::nullopt;
    return Time{.milliseconds = qint64(*microseconds / 1000), .hasZone = true, .hasFraction = true};
}

/// Whether journalctl itself added the line, such as "-- Boot 1f… --" or "-- No entries --".
bool isRemarkOfJournalctl(std::string_view text)
{
    return text.starts_with("-- ") && text.ends_with(" --");
}

} // namespace

bool beginsWithLevel(std::string_view text)
{
    return text.size() >= 3 && text.substr(1, 2) == " |" && contains("CEWNIDT", text.substr(0, 1));
}

Frame FrameReader::read(std::string_view line)
{
    take(line, "\xef\xbb\xbf");
    if (line.ends_with('\r'))
        line.remove_suffix(1);
    // Remove the indentation and ">" marks of pasted text. Keep the tab with which Go marks a nested panic.
    if (!line.starts_with("\tpanic: "))
        takeWhile(line, [](char c) { return c == ' ' || c == '\t' || c == '>'; });
    Frame frame{.text = line};
    if (!line.starts_with('{')) {
        readNameFrame(frame);
        readTimeFrame(frame);
        // If docker compose runs as a system service, its "name | " prefix follows the journal's prefix.
        if (frame.time || frame.yearlessTime)
            readNameFrame(frame);
    } else if (!line.starts_with("{\"level\"")) {
        readJsonFrame(frame);
    }
    takeWhile(frame.text, [](char c) { return c == ' '; });
    frame.text = isRemarkOfJournalctl(frame.text) ? std::string_view() : withoutTrailingSpace(frame.text);
    return frame;
}

void FrameReader::readTimeFrame(Frame &frame)
{
    std::string_view rest = frame.text;
    // Only a time with a zone can be a prefix. A time without one was written by etcd, and stays in the text.
    if (const std::optional<Time> time = takeTime(rest);
        time && time->hasZone && !isConsoleLine(frame.text)) {
        if (!take(rest, " "))
            take(rest, "\t");
        frame.time = time;
        frame.text = rest;
        const bool isStandardError = take(rest, "stderr ");
        if ((isStandardError || take(rest, "stdout ")) && (rest.starts_with('F') || rest.starts_with('P'))) {
            frame.text = after(rest, " ");
            joinSplitLine(frame, isStandardError, rest.starts_with('F'));
        } else {
            readSyslogFrame(frame, true);
        }
    } else if (!time && (frame.yearlessTime = takeYearlessTime(rest))) {
        take(rest, " ");
        frame.text = rest;
        readSyslogFrame(frame, false);
    }
}

void FrameReader::readJsonFrame(Frame &frame)
{
    Frame found;
    std::string_view stream;
    std::string_view priority;
    bool isOfJournal = false;
    bool hasText = false;
    bool isPartial = false;
    for (JsonMembers members(frame.text); members.next();) {
        const std::string_view name = members.name();
        std::string_view value = members.value();
        if (name == "log" || name == "MESSAGE") {
            hasText = members.isString() || value.starts_with('[');
            found.text =
                members.isString() ? unescaped(value, m_unescaped) : bytesOfJsonArray(value, m_unescaped);
        } else if (name == "stream") {
            stream = value;
        } else if (name == "time") {
            found.time = takeTime(value);
        } else if (name == "__REALTIME_TIMESTAMP") {
            isOfJournal = true;
            found.time = timeOfMicroseconds(value);
        } else if (name == "CONTAINER_NAME" || (name == "_HOSTNAME" && found.origin.empty())) {
            found.origin = value;
            found.program = name == "CONTAINER_NAME" ? value : found.program;
        } else if (name == "kubernetes") {
            readCollectorFields(value, found);
        } else if (name == "_p" || name == "logtag") {
            isPartial = value == "P";
        } else if (name == "SYSLOG_IDENTIFIER") {
            found.program = found.program.empty() ? value : found.program;
            found.isOfEtcd = value == "etcd";
        } else if (name == "PRIORITY") {
            priority = value;
        }
    }
    if (!isOfJournal && (!hasText || stream.empty()))
        return;
    frame = found;
    frame.isUnreadable = !hasText;
    if (frame.isOfEtcd)
        frame.level = priority == "2"   ? Level::Critical
                      : priority == "3" ? Level::Error
                      : priority == "4" ? Level::Warning
                                        : Level::Other;
    // Docker splits a long line, and only the last part ends with a newline. Collectors such as Fluent Bit
    // strip that newline, so a complete JSON object also counts as a whole line.
    isPartial = isPartial || (frame.text.size() >= dockerPartSize && !frame.text.ends_with('\n') &&
                              objectAt(frame.text).size() != frame.text.size());
    if (!isOfJournal)
        joinSplitLine(frame, stream == "stderr", !isPartial);
}

void FrameReader::joinSplitLine(Frame &frame, bool isStandardError, bool isLast)
{
    SplitLine &split = m_splitLines[isStandardError ? 1 : 0];
    if (!split.isOpen) {
        if (isLast)
            return;
        split.text.clear();
        split.isTooLong = false;
    }
    split.isOpen = !isLast;
    split.isTooLong = split.isTooLong || split.text.size() + frame.text.size() > maxJoinedSize;
    if (!split.isTooLong)
        split.text += frame.text;
    frame.text = isLast ? std::string_view(split.text) : std::string_view();
    frame.isUnreadable = isLast && split.isTooLong;
}

} // namespace etcdscope::logscan
