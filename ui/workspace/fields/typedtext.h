// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QString>

#include <optional>

namespace etcdscope {

// These parsers accept what this program and etcdctl print, so that the user can paste it into a field.

/// Parses a revision or an index that the user typed or pasted: "48201", "revision 48,201", "--rev=57",
/// `"mod_revision":57`. 0 for anything else.
[[nodiscard]] qint64 readPosition(const QString &text);
/// Like readPosition(), but also returns 0 and negative numbers, for comparing a revision or version.
[[nodiscard]] std::optional<qint64> readComparedNumber(const QString &text);
/// Parses a lease id as readLeaseId() does, also inside text such as "lease 694d77aa9e38260f granted".
[[nodiscard]] std::optional<qint64> readLease(const QString &text);
[[nodiscard]] QString noLeaseText(const QString &text);

/// Parses a duration that the user typed: "90", "90 s", "1 min 30 s", "2h", "1.5 days", "1,5 h", "TTL(60s)".
/// With colons it is a duration only where a time of day is unlikely: "00:10:00", "36:00:00". Returns whole
/// seconds, from 1 to 9,000,000,000, which is etcd's longest lease; std::nullopt for anything else.
[[nodiscard]] std::optional<qint64> readDuration(const QString &text);
/// Like readDuration(), but returns whole milliseconds, so "1.5 s" and "250 ms" are accepted too.
[[nodiscard]] std::optional<qint64> readMilliseconds(const QString &text);

/// Parses a local time that the user typed: "14:30", "at 14:30:15", "2027-01-31 18:00", "31.1.2027 18:00". A
/// time without a date is the next such time. Returns the seconds from `now` until then, in the range of
/// readDuration().
[[nodiscard]] std::optional<qint64> readDeadline(const QString &text, const QDateTime &now);

/// Parses a time in the past: "14:00", "at 14:00:30", "yesterday 14:00", "2026-12-27 14:00",
/// "2026-12-27T13:00:05.250Z", "2 pm", "10 min ago", "2 h". A time without a day is the last such time, and
/// one without a zone is local. A day alone, such as "yesterday", means its start. Returns milliseconds since
/// 1970. If the text names a day, the result may be after `now`.
[[nodiscard]] std::optional<qint64> readPastTime(const QString &text, const QDateTime &now);

} // namespace etcdscope
