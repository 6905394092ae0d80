// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QString>

namespace etcdscope {

// The window shows times in local time, with ISO dates and a 24-hour clock. Tooltips use formatExactTime()
// instead. Each `time` is in milliseconds since 1970.

enum class TimeDetail { Minutes, Seconds, Milliseconds };

/// "14:01:05", or "2026-12-26 14:01:05" on a day other than `today`. Revision input fields accept both forms.
[[nodiscard]] QString momentText(qint64 time, QDate today = QDate::currentDate());
[[nodiscard]] QString momentText(qint64 time, TimeDetail detail, QDate today = QDate::currentDate());
/// Only the time of day, for a column whose rows are in chronological order.
[[nodiscard]] QString clockText(qint64 time, TimeDetail detail);
[[nodiscard]] QString dayText(const QDateTime &time);
/// "just now", "2 min ago", "yesterday". Empty for an invalid time.
[[nodiscard]] QString timeAgoText(const QDateTime &time, const QDateTime &now);

/// The date and time of a number that is a Unix time in seconds, milliseconds, microseconds or nanoseconds.
/// Empty for other text. So that sizes and limits are not taken for times, it must be from 2010 to 2036 and
/// not round.
[[nodiscard]] QString unixTimeText(QStringView number);

} // namespace etcdscope
