// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QString>

namespace etcdscope {

// How the window writes a point in time: always in local time, with ISO dates and 24 hours. A tooltip has
// formatExactTime(). Each `time` is in milliseconds since 1970.

enum class TimeDetail { Minutes, Seconds, Milliseconds };

/// "14:01:05". On another day than `today`: "2026-12-26 14:01:05". A field for a revision reads both.
[[nodiscard]] QString momentText(qint64 time, QDate today = QDate::currentDate());
/// The same with fewer or more digits.
[[nodiscard]] QString momentText(qint64 time, TimeDetail detail, QDate today = QDate::currentDate());
/// Without the day, for a column whose rows are in order of time.
[[nodiscard]] QString clockText(qint64 time, TimeDetail detail);
/// "2026-12-26".
[[nodiscard]] QString dayText(const QDateTime &time);
/// "just now", "2 min ago", "yesterday". Empty for an invalid time.
[[nodiscard]] QString timeAgoText(const QDateTime &time, const QDateTime &now);

} // namespace etcdscope
