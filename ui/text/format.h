// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QString>
#include <QtGlobal>

#include <chrono>

namespace etcdscope {

/// "48,201": with the locale's thousands separators; the locale C gets them too.
[[nodiscard]] QString formatNumber(qint64 number);

/// "512 B", "1.5 KiB", "10 MiB": at most three digits; the units are powers of 1,024.
[[nodiscard]] QString formatSize(qint64 bytes);

/// "1,536 bytes": for the tooltip of a formatSize().
[[nodiscard]] QString formatExactSize(qint64 bytes);

/// "12 ms", "4 s", "3 min 20 s", "2 h 5 min", "3 d 4 h": at most two units.
[[nodiscard]] QString formatDuration(std::chrono::milliseconds duration);

/// Date and time in ISO format, with seconds and time zone.
[[nodiscard]] QString formatExactTime(const QDateTime &time);

} // namespace etcdscope
