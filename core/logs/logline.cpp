// SPDX-License-Identifier: Apache-2.0
#include "core/logs/logline.h"

#include "core/logs/jsonlogline.h"
#include "core/logs/logframe.h"
#include "core/logs/logscan.h"
#include "core/logs/textlogline.h"

#include <cmath>
#include <cstdlib>
#include <string>
#include <string_view>

namespace etcdscope {
namespace {

/// Gives a line's time the zone that the time of its frame reveals. The line's time is kept because it is
/// often the more exact one, and it is the same in every copy of the log.
logscan::Time inZoneOfFrame(logscan::Time own, const logscan::Time &ofFrame)
{
    constexpr qint64 quarterHour = 15 * 60'000;
    const qint64 quarters = std::llround(double(own.milliseconds - ofFrame.milliseconds) / quarterHour);
    if (std::abs(quarters) > 14 * 4) // no zone is that far from UTC
        return ofFrame;
    own.milliseconds -= quarters * quarterHour;
    own.hasZone = true;
    return own;
}

/// Removes the colour codes of a terminal, and the no-break spaces of text that was copied from a web page.
/// etcd escapes both in what it quotes. The result is `text` itself or lies in `buffer`.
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

    void setTime(std::optional<logscan::Time> time, const logscan::Frame &frame, LogLine &line);
};

void LogLineReader::State::setTime(std::optional<logscan::Time> time, const logscan::Frame &frame,
                                   LogLine &line)
{
    if (!time && frame.yearlessTime && (lastTime || year != 0))
        time = lastTime ? frame.yearlessTime->following(*lastTime) : frame.yearlessTime->inYear(year);
    else if (!time)
        time = frame.time;
    else if (!time->hasZone && frame.time && frame.time->hasZone)
        time = inZoneOfFrame(*time, *frame.time);
    line.lacksYear = !time && frame.yearlessTime;
    if (!time)
        return;
    qint64 milliseconds = time->milliseconds - (time->hasZone ? 0 : qint64(utcOffset) * 1000);
    // raft logs whole seconds between lines with fractions. Its lines must not sort before those that they
    // follow.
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

LogLine LogLineReader::read(QByteArrayView line)
{
    LogLine result;
    const logscan::Frame frame =
        m_state->frames.read(withoutDecoration({line.data(), size_t(line.size())}, m_state->plainLine));
    m_state->text = frame.text;
    if (frame.isUnreadable)
        return result;
    if (frame.text.empty()) {
        result.kind = LogLine::Kind::Blank;
        return result;
    }
    const std::optional<logscan::Time> time =
        frame.text.starts_with('{') ? logscan::readJsonLine(frame.text, m_state->buffers, result)
                                    : logscan::readTextLine(frame, m_state->buffers, result);
    if (result.kind != LogLine::Kind::NotUnderstood) {
        m_state->setTime(time, frame, result);
        result.origin = logscan::wordsOf(frame.origin);
    }
    return result;
}

QByteArrayView LogLineReader::text() const
{
    return {m_state->text.data(), qsizetype(m_state->text.size())};
}

} // namespace etcdscope
