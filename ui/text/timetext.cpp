// SPDX-License-Identifier: Apache-2.0
#include "ui/text/timetext.h"
#include "ui/text/format.h"

#include <QCoreApplication>
#include <algorithm>

namespace etcdscope {

namespace {

struct TimeText
{
    Q_DECLARE_TR_FUNCTIONS(TimeText)
};

constexpr qint64 secondsPerMinute = 60;
constexpr qint64 secondsPerHour = 3'600;
constexpr qint64 secondsPerDay = 86'400;

} // namespace

QString momentText(qint64 time, QDate today)
{
    return momentText(time, TimeDetail::Seconds, today);
}

QString momentText(qint64 time, TimeDetail detail, QDate today)
{
    const QDateTime moment = QDateTime::fromMSecsSinceEpoch(time);
    const QString clock = clockText(time, detail);
    return moment.date() == today ? clock : QString(dayText(moment) + u' ' + clock);
}

QString clockText(qint64 time, TimeDetail detail)
{
    return QDateTime::fromMSecsSinceEpoch(time).toString(detail == TimeDetail::Minutes   ? u"HH:mm"
                                                         : detail == TimeDetail::Seconds ? u"HH:mm:ss"
                                                                                         : u"HH:mm:ss.zzz");
}

QString dayText(const QDateTime &time)
{
    return time.toLocalTime().date().toString(Qt::ISODate);
}

QString timeAgoText(const QDateTime &time, const QDateTime &now)
{
    if (!time.isValid())
        return {};
    const qint64 age = time.secsTo(now);
    if (age <= -secondsPerMinute)
        return dayText(time);
    if (age < secondsPerMinute)
        return TimeText::tr("just now");
    if (age < secondsPerHour)
        return TimeText::tr("%1 min ago").arg(age / secondsPerMinute);
    if (age < secondsPerDay)
        return TimeText::tr("%1 h ago").arg(age / secondsPerHour);
    const qint64 days = time.toLocalTime().daysTo(now.toLocalTime());
    return days <= 1 ? TimeText::tr("yesterday") : TimeText::tr("%1 days ago").arg(days);
}

QString unixTimeText(QStringView number)
{
    constexpr qint64 earliest = 1'262'304'000;
    constexpr qint64 latest = 2'114'380'800;
    constexpr qsizetype digitsOfSeconds = 10;
    const qsizetype digits =
        std::ranges::find_if_not(number, [](QChar one) { return one.isDigit(); }) - number.begin();
    bool isNumber = digits == number.size();
    if (digits == digitsOfSeconds && !isNumber && number[digits] == u'.')
        (void)number.sliced(digits + 1).toULongLong(&isNumber);
    if (!isNumber || digits < digitsOfSeconds || digits > 19 || (digits - digitsOfSeconds) % 3 != 0)
        return {};
    const qint64 seconds = number.first(digitsOfSeconds).toLongLong();
    if (seconds < earliest || seconds >= latest || seconds % 1'000'000 == 0)
        return {};
    return formatExactTime(QDateTime::fromSecsSinceEpoch(seconds));
}

} // namespace etcdscope
