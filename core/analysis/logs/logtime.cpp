// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logtime.h"

#include "core/analysis/logs/logscan.h"

#include <QByteArrayView>

#include <chrono>

namespace etcdscope::logscan {
namespace {

constexpr qint64 millisecondsPerDay = 86'400'000;

int twoDigitsAt(std::string_view text, size_t at)
{
    if (at + 2 > text.size() || !isDigit(text[at]) || !isDigit(text[at + 1]))
        return -1;
    return (text[at] - '0') * 10 + (text[at + 1] - '0');
}

std::optional<qint64> startOfDate(int year, int month, int day)
{
    if (month < 1 || day < 1)
        return std::nullopt;
    const std::chrono::year_month_day date = std::chrono::year(year) / month / day;
    if (!date.ok())
        return std::nullopt;
    return std::chrono::sys_days(date).time_since_epoch().count() * millisecondsPerDay;
}

std::optional<Time> takeTimeOfDay(std::string_view &text)
{
    const int hour = twoDigitsAt(text, 0);
    const int minute = twoDigitsAt(text, 3);
    const int second = twoDigitsAt(text, 6);
    const bool hasAllDigits = hour >= 0 && minute >= 0 && second >= 0;
    const bool isInRange = hour <= 23 && minute <= 59 && second <= 60;
    if (!hasAllDigits || !isInRange || text[2] != ':' || text[5] != ':')
        return std::nullopt;
    text.remove_prefix(8);
    Time time{.milliseconds = ((hour * 60 + minute) * 60 + second) * 1000};
    time.hasFraction = take(text, ".");
    if (time.hasFraction) {
        int weight = 100;
        for (const char digit : takeWhile(text, isDigit).substr(0, 3)) {
            time.milliseconds += (digit - '0') * weight;
            weight /= 10;
        }
    }
    return time;
}

/// Parses "Z", "+01:00" or "-0100", and returns the offset in minutes east of UTC.
std::optional<int> takeZoneOffset(std::string_view &text)
{
    if (take(text, "Z"))
        return 0;
    if (text.size() < 5 || (text[0] != '+' && text[0] != '-'))
        return std::nullopt;
    const size_t minutesAt = text[3] == ':' ? 4 : 3;
    const int hours = twoDigitsAt(text, 1);
    const int minutes = twoDigitsAt(text, minutesAt);
    if (hours < 0 || hours > 23 || minutes < 0 || minutes > 59)
        return std::nullopt;
    const int sign = text[0] == '-' ? -1 : 1;
    text.remove_prefix(minutesAt + 2);
    return sign * (hours * 60 + minutes);
}

} // namespace

std::optional<Time> YearlessTime::withYearNear(qint64 earlier) const
{
    // Allow a date up to a month before `earlier`: host clocks differ, and `journalctl -r` goes backwards.
    const qint64 earliest = earlier - 31 * millisecondsPerDay;
    const std::chrono::year_month_day date{
        std::chrono::sys_days(std::chrono::days(earliest / millisecondsPerDay))};
    for (const int year : {int(date.year()), int(date.year()) + 1}) {
        const std::optional<qint64> start = startOfDate(year, month, day);
        if (start && *start >= earliest && *start < earliest + 366 * millisecondsPerDay)
            return Time{.milliseconds = *start + ofDay.milliseconds, .hasFraction = ofDay.hasFraction};
    }
    return std::nullopt;
}

std::optional<Time> YearlessTime::inYear(int year) const
{
    const std::optional<qint64> start = startOfDate(year, month, day);
    if (!start)
        return std::nullopt;
    return Time{.milliseconds = *start + ofDay.milliseconds, .hasFraction = ofDay.hasFraction};
}

std::optional<Time> takeTime(std::string_view &text)
{
    const bool looksLikeDate = text.size() >= 19 && (text[4] == '-' || text[4] == '/') && text[7] == text[4];
    if (!looksLikeDate || (text[10] != 'T' && text[10] != ' '))
        return std::nullopt;
    const int century = twoDigitsAt(text, 0);
    const int year = twoDigitsAt(text, 2);
    if (century < 0 || year < 0)
        return std::nullopt;
    const std::optional<qint64> start =
        startOfDate(century * 100 + year, twoDigitsAt(text, 5), twoDigitsAt(text, 8));
    std::string_view rest = text.substr(11);
    std::optional<Time> time = takeTimeOfDay(rest);
    if (!start || !time)
        return std::nullopt;
    const std::optional<int> offset = takeZoneOffset(rest);
    time->milliseconds += *start - offset.value_or(0) * 60'000;
    time->hasZone = offset.has_value();
    text = rest;
    return time;
}

std::optional<YearlessTime> takeYearlessTime(std::string_view &text)
{
    if (text.size() < 15 || text[3] != ' ' || text[6] != ' ')
        return std::nullopt;
    const size_t month =
        std::string_view("Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec ").find(text.substr(0, 4));
    const int day = text[4] == ' ' && isDigit(text[5]) ? text[5] - '0' : twoDigitsAt(text, 4);
    std::string_view rest = text.substr(7);
    const std::optional<Time> ofDay = takeTimeOfDay(rest);
    if (!ofDay)
        return std::nullopt;
    text = rest;
    // journalctl writes the month in the user's language. An unknown month gives 0: the prefix is still
    // removed, but yields no date.
    return YearlessTime{
        .month = month == std::string_view::npos ? 0 : int(month / 4) + 1, .day = day, .ofDay = *ofDay};
}

std::optional<Time> timeOfNumber(std::string_view text)
{
    const double seconds = QByteArrayView(text.data(), qsizetype(text.size())).toDouble();
    constexpr double year10000 = 253'402'300'800;
    if (!(seconds > 0 && seconds < year10000))
        return std::nullopt;
    // Add a little before truncating, because the nearest double to 1.123, say, may lie just below it.
    return Time{.milliseconds = qint64(seconds * 1000 + 0.0005), .hasZone = true, .hasFraction = true};
}

} // namespace etcdscope::logscan
