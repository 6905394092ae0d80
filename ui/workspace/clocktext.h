// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/revisionclock.h"
#include "ui/text/timetext.h"

#include <QDateTime>
#include <QString>

namespace etcdscope {

// The words for times. They take milliseconds since 1970, and give the local time.

/// "14:01:05" if both are in one second, else "between 14:01:05 and 14:01:10".
[[nodiscard]] QString timesText(const RevisionClock::Times &times, QDate today = QDate::currentDate());
/// The same for narrow places: "14:01:05–14:01:10".
[[nodiscard]] QString shortTimesText(const RevisionClock::Times &times, QDate today = QDate::currentDate());

/// The timesText() of `revision`. Empty where its time is not known, also without a `clock`.
[[nodiscard]] QString revisionTimeText(const RevisionClock *clock, qint64 revision);
/// Adds the time of `revision` to a text that ends with it: "revision 9,400 (14:01:05–14:01:10)". Returns
/// `text` where the time is not known.
[[nodiscard]] QString withRevisionTime(const QString &text, const RevisionClock *clock, qint64 revision);

} // namespace etcdscope
