// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logline.h"

#include "core/analysis/logs/jsonlogline.h"
#include "core/analysis/logs/logframe.h"
#include "core/analysis/logs/logjson.h"
#include "core/analysis/logs/logrecord.h"
#include "core/analysis/logs/logscan.h"
#include "core/analysis/logs/textlogline.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <functional>
#include <set>
#include <string>
#include <string_view>

namespace etcdscope {
namespace {

/// Converts etcd's time without a zone to UTC. The offset is derived from `ofFrame`, the time that journald
/// or a runtime has put before the line. etcd's own time is preferred because it is often more exact, and is
/// the same in every copy of the log.
logscan::Time inZoneOfFrame(logscan::Time own, const logscan::Time &ofFrame)
{
    constexpr qint64 quarterHour = 15 * 60'000;
    const qint64 quarters = std::llround(double(own.milliseconds - ofFrame.milliseconds) / quarterHour);
    if (std::abs(quarters) > 14 * 4) // no time zone is over 14 hours from UTC, so use the prefix's time
        return ofFrame;
    own.milliseconds -= quarters * quarterHour;
    own.hasZone = true;
    return own;
}

/// Removes the colour codes of a terminal, and replaces the no-break spaces of text from a web page. That
/// cannot damage quoted data, in which etcd escapes both. The result is `text` itself or lies in `buffer`.
std::string_view withoutDecoration(std::string_view text, std::string &buffer)
{
    using namespace logscan;
    constexpr std::string_view noBreakSpace = "\xc2\xa0";
    if (!contains(text, "\x1b") && (text.starts_with('{') || !contains(text, noBreakSpace)))
        return text;
    buffer.clear();
    while (!text.empty()) {
        if (take(text, "\x1b[")) {
            takeWhile(text, [](char c) { return isDigit(c) || c == ';'; });
            text.remove_prefix(!text.empty() && isLetter(text.front()) ? 1 : 0);
        } else if (take(text, noBreakSpace)) {
            buffer += ' ';
        } else {
            buffer += text.front();
            text.remove_prefix(1);
        }
    }
    return buffer;
}

/// True for "etcd", "etcd-2" or "my-etcd", but not for "etcdctl" or "etcd-backup".
bool isNameOfEtcd(std::string_view program)
{
    return program.substr(0, program.find_last_not_of("0123456789-_") + 1).ends_with("etcd");
}

/// Whether only etcd's server writes this record. Its clients and many other programs use zap too.
bool isRecordOfServer(const LogLine &line, std::string_view text)
{
    using namespace logscan;
    std::string_view caller = after(text, text.starts_with('{') ? R"("caller":")" : " | ");
    return (line.kind != LogLine::Kind::Other && line.kind != LogLine::Kind::Panic) ||
           isOneOf(takeWhile(caller, isLetter),
                   {"etcdmain", "etcdserver", "embed", "rafthttp", "mvcc", "wal"});
}

/// Turns a cut-off fatal or panic record into valid JSON that has its complete fields. Returns an empty
/// string for a record of any other level.
std::string closedFatalRecord(std::string_view cut)
{
    using namespace logscan;
    std::string json = "{";
    bool hasMessage = false;
    for (JsonMembers members(cut); members.next();) {
        if (members.name() == "level" && !isOneOf(members.value(), {"fatal", "panic"}))
            return {};
        const char *const quote = members.isString() ? "\"" : "";
        json.append("\"").append(members.name()).append("\":");
        json.append(quote).append(members.value()).append(quote).append(",");
        hasMessage = hasMessage || members.name() == "msg";
    }
    return json + (hasMessage ? R"("cut":true})" : R"("msg":"…"})");
}

} // namespace

struct LogLineReader::State
{
    int utcOffset = 0;
    int year = 0;
    std::string_view text = {};
    std::string plainLine = {};
    logscan::FrameReader frames = {};
    logscan::Buffers buffers = {};
    std::optional<qint64> lastTime = {};
    logscan::RecordFinder finder = {};
    std::string json = {};
    std::set<std::string, std::less<>> servers = {}; // programs that run etcd under another name, such as k3s
    bool hasProgram = false;                         // the last line's prefix or wrapper names a program
    std::string wrapped = {};                        // a cut-off line, joined with the lines after it
    int wrappedLines = 0;
    size_t indentation = 0; // the leading spaces of the first line in `wrapped`

    LogLine read(std::string_view line);
    std::shared_ptr<const LogLine> readCutPanic(const logscan::Frame &frame);
    bool isFromEtcdServer(const logscan::Frame &frame, const LogLine &line, bool hasOwnTime);
    void setTime(std::optional<logscan::Time> time, const logscan::Frame &frame, LogLine &line);
};

void LogLineReader::State::setTime(std::optional<logscan::Time> time, const logscan::Frame &frame,
                                   LogLine &line)
{
    if (!time && frame.yearlessTime && (lastTime || year != 0))
        time = lastTime ? frame.yearlessTime->withYearNear(*lastTime) : frame.yearlessTime->inYear(year);
    else if (!time)
        time = frame.time;
    else if (!time->hasZone && frame.time && frame.time->hasZone)
        time = inZoneOfFrame(*time, *frame.time);
    line.lacksYear = !time && frame.yearlessTime;
    if (!time)
        return;
    qint64 milliseconds = time->milliseconds - (time->hasZone ? 0 : qint64(utcOffset) * 1000);
    // raft's lines have whole seconds, while the lines around them have fractions. Give such a line the
    // previous line's time if that is in the same second, so that sorting keeps their order.
    if (!time->hasFraction && lastTime && *lastTime > milliseconds && *lastTime < milliseconds + 1000)
        milliseconds = *lastTime;
    lastTime = line.time = milliseconds;
    line.isZoneAssumed = !time->hasZone;
    line.hasFraction = time->hasFraction;
}

LogLineReader::LogLineReader(int utcOffset, int year)
    : m_state(std::make_unique<State>())
{
    m_state->utcOffset = utcOffset;
    m_state->year = year;
}

LogLineReader::~LogLineReader() = default;

bool LogLineReader::State::isFromEtcdServer(const logscan::Frame &frame, const LogLine &line, bool hasOwnTime)
{
    constexpr size_t maxServers = 1'000;
    if (frame.program.empty() || isNameOfEtcd(frame.program) || servers.contains(frame.program))
        return true;
    const bool isServer = hasOwnTime && isRecordOfServer(line, frame.text);
    if (isServer && servers.size() < maxServers && frame.program.size() < 256)
        servers.emplace(frame.program);
    return isServer;
}

std::shared_ptr<const LogLine> LogLineReader::State::readCutPanic(const logscan::Frame &frame)
{
    LogLine line;
    const std::optional<logscan::Time> time = logscan::readJsonLine(closedFatalRecord(text), buffers, line);
    if (line.kind != LogLine::Kind::Panic || !time || !isFromEtcdServer(frame, line, true))
        return nullptr;
    setTime(time, frame, line);
    line.origin = logscan::wordsOf(frame.origin);
    return std::make_shared<const LogLine>(std::move(line));
}

LogLine LogLineReader::State::read(std::string_view line)
{
    LogLine result;
    logscan::Frame frame = frames.read(withoutDecoration(line, plainLine));
    text = frame.text;
    hasProgram = !frame.program.empty();
    if (frame.isUnreadable)
        return result;
    if (frame.text.empty()) {
        result.kind = LogLine::Kind::Blank;
        return result;
    }
    if (frame.text.starts_with('{') && frame.text.ends_with("},")) // drop the comma after an array element
        frame.text.remove_suffix(1);
    const auto parse = [&] {
        text = frame.text = logscan::asJsonRecord(frame.text, json);
        return text.starts_with('{') ? logscan::readJsonLine(text, buffers, result)
                                     : logscan::readTextLine(frame, buffers, result);
    };
    std::optional<logscan::Time> time = parse();
    if (result.kind == LogLine::Kind::NotUnderstood && finder.narrowToEtcdRecord(frame))
        time = parse();
    if (result.kind == LogLine::Kind::NotUnderstood) {
        result.isOfStartScript = text.substr(0, 30).find("etcd ") != std::string_view::npos &&
                                 text.substr(0, 120).find(" ==> ") != std::string_view::npos;
        result.isCut = logscan::isCutRecord(text);
        result.cutPanic = result.isCut ? readCutPanic(frame) : nullptr;
    } else if (!isFromEtcdServer(frame, result, time.has_value()) && result.warning) {
        result = {};
    } else {
        setTime(time, frame, result);
        result.origin = logscan::wordsOf(frame.origin);
        result.isQuoted = frame.isQuoted;
    }
    return result;
}

LogLine LogLineReader::read(QByteArrayView line)
{
    using enum LogLine::Kind;
    constexpr int maxWrappedLines = 300;
    constexpr size_t maxWrappedSize = 64 * 1024;
    State &state = *m_state;
    std::string_view bytes(line.data(), size_t(line.size()));
    LogLine result = state.read(bytes);
    // A wrapped line's continuation may parse as a line of a stack trace, so try to join those too.
    const bool looksLikeStack = result.kind == Other && !result.time && !result.warning;
    const bool mayBePart =
        !result.isCut && !state.hasProgram && (result.kind == NotUnderstood || looksLikeStack);
    const bool isWithinLimits =
        state.wrappedLines < maxWrappedLines && state.wrapped.size() + bytes.size() <= maxWrappedSize;
    if (state.wrappedLines > 0 && mayBePart && isWithinLimits) {
        state.wrapped += bytes.substr(std::min(state.indentation, bytes.find_first_not_of(' ')));
        result = bytes.find_first_of("}]") == std::string_view::npos ? LogLine() : state.read(state.wrapped);
        result.isCut = false;
        result.cutPanic = nullptr;
        result.joinedLines = result.kind == NotUnderstood ? 0 : state.wrappedLines;
        state.wrappedLines = result.kind == NotUnderstood ? state.wrappedLines + 1 : 0;
        state.text = result.kind == NotUnderstood ? bytes : state.text;
    } else if (result.isCut || state.text == "{") { // a lone "{" starts a record that jq has pretty-printed
        state.wrapped = bytes;
        state.wrappedLines = 1;
        state.indentation = logscan::takeWhile(bytes, [](char c) { return c == ' '; }).size();
    } else if (result.kind != Blank) {
        state.wrappedLines = 0;
    }
    return result;
}

QByteArrayView LogLineReader::textOfLastLine() const
{
    return {m_state->text.data(), qsizetype(m_state->text.size())};
}

} // namespace etcdscope
