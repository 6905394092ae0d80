// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/clocktext.h"

#include <QCoreApplication>
#include <QLocale>

#include <optional>

namespace etcdscope {

namespace {

struct ClockWords
{
    Q_DECLARE_TR_FUNCTIONS(ClockWords)
};

/// Formats a time in the week up to `today` as "Tue 18:04", and any other time with its date.
QString weekdayText(qint64 time, QDate today)
{
    const QDate day = QDateTime::fromMSecsSinceEpoch(time).date();
    if (!today.isValid() || day > today || day.daysTo(today) > 6)
        return momentText(time, TimeDetail::Minutes, {});
    return QLocale().dayName(day.dayOfWeek(), QLocale::ShortFormat) + u' ' +
           clockText(time, TimeDetail::Minutes);
}

/// `form` has %1 and %2 for the start and the end. The day is named once if both are on the same day.
QString spanOfTimesText(const QString &form, const RevisionClock::Times &times, QDate today)
{
    if (times.earliest / 1'000 == times.latest / 1'000)
        return momentText(times.latest, today);
    const QDate firstDay = QDateTime::fromMSecsSinceEpoch(times.earliest).date();
    constexpr qint64 wideSpan = 3'600'000; // spans of an hour or more are shown without seconds
    if (times.latest - times.earliest >= wideSpan) {
        if (firstDay != QDateTime::fromMSecsSinceEpoch(times.latest).date())
            return form.arg(weekdayText(times.earliest, today), weekdayText(times.latest, today));
        return form.arg(momentText(times.earliest, TimeDetail::Minutes, today),
                        clockText(times.latest, TimeDetail::Minutes));
    }
    return form.arg(momentText(times.earliest, today), momentText(times.latest, firstDay));
}

} // namespace

QString timesText(const RevisionClock::Times &times, QDate today)
{
    return spanOfTimesText(ClockWords::tr("between %1 and %2"), times, today);
}

bool isNarrowSpan(const RevisionClock::Times &times)
{
    constexpr qint64 longestProbeInterval = 10'000; // milliseconds
    return times.latest - times.earliest <= longestProbeInterval;
}

QString shortTimesText(const RevisionClock::Times &times, QDate today)
{
    return spanOfTimesText(QStringLiteral("%1–%2"), times, today);
}

QString revisionTimeText(const RevisionClock *clock, qint64 revision)
{
    const std::optional<RevisionClock::Times> times = clock ? clock->timeOf(revision) : std::nullopt;
    return times ? timesText(*times) : QString();
}

QString withRevisionTime(const QString &text, const RevisionClock *clock, qint64 revision)
{
    const std::optional<RevisionClock::Times> times = clock ? clock->timeOf(revision) : std::nullopt;
    return times ? ClockWords::tr("%1 (%2)").arg(text, shortTimesText(*times)) : text;
}

} // namespace etcdscope
