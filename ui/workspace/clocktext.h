// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/feed/revisionclock.h"
#include "ui/text/timetext.h"

#include <QDateTime>
#include <QString>

namespace etcdscope {

// These functions take milliseconds since 1970, and format them as local time.

/// "14:01:05" if both times are in the same second, else "between 14:01:05 and 14:01:10".
[[nodiscard]] QString timesText(const RevisionClock::Times &times, QDate today = QDate::currentDate());
/// Whether the times are as close as two probes of a live tab, so that one moment can stand for both.
[[nodiscard]] bool isNarrowSpan(const RevisionClock::Times &times);
/// A short form of timesText(): "14:01:05–14:01:10".
[[nodiscard]] QString shortTimesText(const RevisionClock::Times &times, QDate today = QDate::currentDate());

/// The timesText() of `revision`. Empty if its time is unknown or `clock` is null.
[[nodiscard]] QString revisionTimeText(const RevisionClock *clock, qint64 revision);
/// Appends the time of `revision`, if known: "revision 9,400" becomes "revision 9,400 (14:01:05–14:01:10)".
[[nodiscard]] QString withRevisionTime(const QString &text, const RevisionClock *clock, qint64 revision);

} // namespace etcdscope
