// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <optional>
#include <string_view>

namespace etcdscope::logscan {

struct Time
{
    qint64 milliseconds = 0; ///< since 1970; a time without a zone is stored as if it were UTC
    bool hasZone = false;
    bool hasFraction = false; ///< false = whole seconds only, so up to a second too early
};

/// A time as syslog writes it, without year and zone.
struct YearlessTime
{
    int month = 0;
    int day = 0;
    Time ofDay = {};

    /// Guesses the year from `earlier`, the time of a previous line. That line is assumed to be less than
    /// eleven months older.
    [[nodiscard]] std::optional<Time> withYearNear(qint64 earlier) const;
    [[nodiscard]] std::optional<Time> inYear(int year) const;
};

/// Takes "2020-01-02T15:04:05.123+01:00". The date may have slashes, the T may be a space, the offset may be
/// Z or lack its colon, and fraction and offset may be missing.
[[nodiscard]] std::optional<Time> takeTime(std::string_view &text);
/// Parses and removes a syslog time: "Jan 02 15:04:05" or "Jan  2 15:04:05.123456".
[[nodiscard]] std::optional<YearlessTime> takeYearlessTime(std::string_view &text);
/// Reads a JSON number of seconds since 1970.
[[nodiscard]] std::optional<Time> timeOfNumber(std::string_view text);

} // namespace etcdscope::logscan
