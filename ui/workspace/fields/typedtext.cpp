// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/fields/typedtext.h"

#include "core/text/duration.h"
#include "core/text/typednumbers.h"

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>
#include <QStringList>
#include <QTimeZone>

#include <algorithm>

namespace etcdscope {

namespace {

struct TypedWords
{
    Q_DECLARE_TR_FUNCTIONS(TypedWords)
};

constexpr qint64 longestTime = 9'000'000'000; // seconds; etcd's longest lease TTL

QStringList translatedTimeUnits()
{
    //: Words that may be typed after a number, separated by blanks. The English words are always understood.
    const QString seconds = TypedWords::tr("s sec second seconds");
    return {seconds, TypedWords::tr("m min minute minutes"), TypedWords::tr("h hour hours"),
            TypedWords::tr("d day days"), TypedWords::tr("w week weeks")};
}

/// Converts full-width digits and punctuation, as Chinese input methods type them, to ASCII.
QString narrowed(const QString &typed)
{
    return typed.normalized(QString::NormalizationForm_KC).simplified();
}

/// Whether `label`, the text before a number, ends in one of the English `words` or translated `sentences`.
/// Only letters are compared, and a label without letters is accepted.
bool isLabel(const QString &label, const QStringList &words, const QStringList &sentences)
{
    static const QRegularExpression signs(QStringLiteral(R"(\P{L})"));
    const QString letters = QString(label).remove(signs);
    return letters.isEmpty() || std::ranges::any_of(words + sentences, [&letters](QString word) {
               return letters.endsWith(word.remove(signs), Qt::CaseInsensitive);
           });
}

/// Parses seconds with digit grouping: "86,400", "3 600 s". Rejects "1.000" where "." is the decimal point.
std::optional<qint64> groupedSeconds(const std::vector<DurationPart> &parts)
{
    static const QRegularExpression form(QStringLiteral(R"(^\d+(\D)\d{3}(\D\d{3})*$)"));
    if (parts.size() != 1 || parts[0].unitLength != std::chrono::seconds(1))
        return std::nullopt;
    const QRegularExpressionMatch match = form.match(parts[0].number.toString());
    const bool isGrouped = match.captured(1) != QLocale().decimalPoint() || match.capturedLength(2) > 0;
    return match.hasMatch() && isGrouped ? readWholeNumber(match.captured()) : std::nullopt;
}

std::optional<qint64> clockedSeconds(const QString &text)
{
    static const QRegularExpression form(QStringLiteral(R"(^(\d{1,7}):([0-5]\d):([0-5]\d)$)"));
    const QRegularExpressionMatch match = form.match(text);
    const qint64 hours = match.captured(1).toLongLong();
    if (!match.hasMatch() || (hours > 0 && hours < 24))
        return std::nullopt;
    return (hours * 60 + match.captured(2).toInt()) * 60 + match.captured(3).toInt();
}

/// Accepts only formats in which day and month cannot be confused.
QDate readDate(const QString &text)
{
    for (const QStringView form : {u"yyyy-M-d", u"yyyy/M/d", u"d.M.yyyy"}) {
        if (const QDate date = QDate::fromString(text, form); date.isValid())
            return date;
    }
    return {};
}

/// Matches `text` against `form` or its translation, and returns the part at "%1": "10 min ago" and "%1 ago"
/// give "10 min". Empty if it does not match. Spaces beside "%1" are optional.
QString partInForm(const QString &text, const char *form)
{
    for (const QString &words : {QString::fromLatin1(form), TypedWords::tr(form)}) {
        const QString before = words.section(QLatin1String("%1"), 0, 0).trimmed();
        const QString after = words.section(QLatin1String("%1"), 1).trimmed();
        const qsizetype length = text.size() - before.size() - after.size();
        if (length > 0 && text.startsWith(before, Qt::CaseInsensitive) &&
            text.endsWith(after, Qt::CaseInsensitive))
            return text.sliced(before.size(), length).trimmed();
    }
    return {};
}

/// Rewrites a time at the end of `text`, such as "2 pm", "14 Uhr", "下午2点" or "14时30分", as hh:mm.
QString withDigitalTime(const QString &text)
{
    static const QRegularExpression form(
        QStringLiteral(R"((?:um |(上午|下午) ?)?(?<![\d:])(\d\d?)(?::(\d\d))? ?)"
                       R"((?:([ap]m)|Uhr|[点时](?: ?(\d\d?) ?分?)?)$)"),
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = form.match(text);
    const QString half = match.captured(1) + match.captured(4).toLower();
    int hour = match.captured(2).toInt();
    if (!match.hasMatch() || (!half.isEmpty() && hour > 12))
        return text;
    if (!half.isEmpty())
        hour = hour % 12 + (half == u"pm" || half == u"下午" ? 12 : 0);
    const QString minutes = match.captured(3) + match.captured(5);
    return text.first(match.capturedStart()) + QString::number(hour) + u':' + minutes.rightJustified(2, u'0');
}

/// `zone` is empty, "Z", "UTC", "+01:00", "+0100", or the name of the local zone at that time.
QDateTime timeInZone(QDate date, QTime time, const QString &zone)
{
    static const QRegularExpression offset(
        QStringLiteral(R"(^(?:UTC|Z)?(?:([-+])(0\d|1[0-4]):?([0-5]\d)?)?$)"),
        QRegularExpression::CaseInsensitiveOption);
    if (const QRegularExpressionMatch match = offset.match(zone); match.hasMatch() && !zone.isEmpty()) {
        const int seconds = (match.captured(2).toInt() * 60 + match.captured(3).toInt()) * 60;
        return QDateTime(date, time, QTimeZone::utc())
            .addSecs(match.captured(1) == u'-' ? seconds : -seconds);
    }
    QDateTime local(date, time);
    // A local time does not exist if it is in the hour that is skipped when daylight saving time begins.
    const bool exists = local.isValid() && local.time() == time;
    return exists && (zone.isEmpty() || zone == local.timeZoneAbbreviation()) ? local : QDateTime();
}

} // namespace

std::optional<qint64> readMilliseconds(const QString &text)
{
    // Allow at most two decimals, because "1.500" or "1,500" could also mean 1500.
    static const QRegularExpression number(QStringLiteral(R"(^(\d{1,10})(?:[.,](\d\d?))?$)"));
    static const QRegularExpression pointAfterUnit(QStringLiteral(R"((?<=\p{L})\.)"));
    static const QRegularExpression labelled(QStringLiteral(R"(^\W*ttl[\s"=:(]*(.*?)[),]*$)"),
                                             QRegularExpression::CaseInsensitiveOption);
    const QString trimmed =
        narrowed(text).replace(labelled, QStringLiteral("\\1")).replace(pointAfterUnit, QStringLiteral(" "));
    const std::vector<DurationPart> parts = splitDuration(trimmed, translatedTimeUnits());
    for (const std::optional<qint64> whole : {groupedSeconds(parts), clockedSeconds(trimmed)}) {
        if (whole)
            return *whole > 0 && *whole <= longestTime ? std::optional(*whole * 1'000) : std::nullopt;
    }
    qint64 sum = 0;
    for (const DurationPart &part : parts) {
        const QRegularExpressionMatch match = number.match(part.number.toString());
        const qint64 unit = part.unitLength / std::chrono::milliseconds(1);
        const qint64 hundredths = match.captured(2).leftJustified(2, u'0').toInt() * unit;
        sum += match.captured(1).toLongLong() * unit + hundredths / 100;
        if (!match.hasMatch() || unit == 0 || hundredths % 100 != 0 || sum > longestTime * 1'000)
            return std::nullopt;
    }
    return sum > 0 ? std::optional(sum) : std::nullopt;
}

std::optional<qint64> readDuration(const QString &text)
{
    const std::optional<qint64> milliseconds = readMilliseconds(text);
    return milliseconds && *milliseconds % 1'000 == 0 ? std::optional(*milliseconds / 1'000) : std::nullopt;
}

std::optional<qint64> readDeadline(const QString &text, const QDateTime &now)
{
    static const QRegularExpression form(
        QStringLiteral(R"(^(?:at )?(?:([-./\d]+)(?:T|,? ))?(\d\d?):(\d\d)(?::(\d\d))?$)"));
    const QRegularExpressionMatch match = form.match(narrowed(text));
    const bool hasDate = match.capturedLength(1) > 0;
    const QDate date = hasDate ? readDate(match.captured(1)) : now.date();
    const QTime time(match.captured(2).toInt(), match.captured(3).toInt(), match.captured(4).toInt());
    if (!match.hasMatch() || !date.isValid() || !time.isValid())
        return std::nullopt;
    const QDateTime end(date.addDays(!hasDate && time <= now.time() ? 1 : 0), time);
    const qint64 seconds = (now.msecsTo(end) + 999) / 1'000;
    return seconds > 0 && seconds <= longestTime ? std::optional(seconds) : std::nullopt;
}

std::optional<qint64> readPastTime(const QString &text, const QDateTime &now)
{
    static const QRegularExpression form(
        QStringLiteral(R"(^(?:at |um )?(?:([-./\d]+)(?:T|,? ))?(\d\d?):(\d\d)(?::(\d\d)(?:\.(\d{1,9}))?)?)"
                       R"( ?([-+A-Za-z]\S*)?$)"));
    QString typed = withDigitalTime(narrowed(text));
    //: May be typed where a revision is asked for. %1 is a duration, such as "10 min".
    const QString ago = partInForm(typed, QT_TRANSLATE_NOOP("TypedWords", "%1 ago"));
    const QString span = ago.isEmpty() ? typed : ago;
    // A duration needs a unit here, because "10 ago" could mean revisions as well as seconds.
    if (const auto seconds = span.isEmpty() || span.back().isDigit() ? std::nullopt : readDuration(span))
        return now.toMSecsSinceEpoch() - *seconds * 1'000;
    if (const QDate day = readDate(typed); day.isValid())
        return day.startOfDay().toMSecsSinceEpoch();
    const bool hasTime = typed.contains(u':');
    if (!hasTime)
        typed += QLatin1String(" 0:00");
    //: May be typed where a revision is asked for. %1 is a time of day, such as "14:00".
    const QString ofYesterday = partInForm(typed, QT_TRANSLATE_NOOP("TypedWords", "yesterday %1"));
    //: May be typed where a revision is asked for. %1 is a time of day, such as "14:00".
    const QString ofToday = partInForm(typed, QT_TRANSLATE_NOOP("TypedWords", "today %1"));
    const bool hasWord = !ofYesterday.isEmpty() || !ofToday.isEmpty();
    const QRegularExpressionMatch match = form.match(hasWord ? QString(ofYesterday + ofToday) : typed);
    const bool hasDate = match.capturedLength(1) > 0;
    const QTime time(match.captured(2).toInt(), match.captured(3).toInt(), match.captured(4).toInt(),
                     match.captured(5).leftJustified(3, u'0', true).toInt());
    const bool isYesterday = hasWord ? !ofYesterday.isEmpty() : time > now.time();
    const QDate date = hasDate ? readDate(match.captured(1)) : now.date().addDays(isYesterday ? -1 : 0);
    // A time with a zone needs a date, because that zone may already be on another day.
    const bool isDayClear = hasDate ? !hasWord : match.capturedLength(6) == 0;
    if (!match.hasMatch() || !isDayClear || !date.isValid() || !time.isValid())
        return std::nullopt;
    if (!hasTime)
        return hasWord ? std::optional(date.startOfDay().toMSecsSinceEpoch()) : std::nullopt;
    const QDateTime moment = timeInZone(date, time, match.captured(6));
    return moment.isValid() ? std::optional(moment.toMSecsSinceEpoch()) : std::nullopt;
}

std::optional<qint64> readComparedNumber(const QString &text)
{
    static const QRegularExpression form(QStringLiteral(R"(^(\D*?)(-?\d.*?)[",.;]*$)"));
    const QRegularExpressionMatch match = form.match(narrowed(text));
    const QString label = match.captured(1).trimmed();
    const bool isKnown =
        label == u'r' || isLabel(label,
                                 {QStringLiteral("rev"), QStringLiteral("revision"), QStringLiteral("index"),
                                  QStringLiteral("version")},
                                 {TypedWords::tr("revision %1"), TypedWords::tr("index %1")});
    // Reject "." and "," as labels, or ".5" would be read as 5.
    return match.hasMatch() && isKnown && label != u'.' && label != u',' ? readWholeNumber(match.captured(2))
                                                                         : std::nullopt;
}

qint64 readPosition(const QString &text)
{
    return std::max<qint64>(readComparedNumber(text).value_or(0), 0);
}

std::optional<qint64> readLease(const QString &text)
{
    // A lease id in JSON is always decimal. In etcdctl's output, more words can follow the id.
    static const QRegularExpression json(QStringLiteral(R"re(^"(?:lease|id)" ?: ?(-?\d+),?$)re"),
                                         QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression sentence(
        QStringLiteral(R"re(^(?:((?:--|")?\p{L}+(?: id)?"?)[ =:]+)?"?(-?\w+)"?(?:[,.]|,? \p{L}{2}.*)?$)re"),
        QRegularExpression::CaseInsensitiveOption);
    const QString typed = narrowed(text);
    if (const QRegularExpressionMatch match = json.match(typed); match.hasMatch())
        return readWholeNumber(match.captured(1));
    const QRegularExpressionMatch match = sentence.match(typed);
    const QString label = match.captured(1);
    const bool isAlone = typed.size() <= match.capturedEnd(2) + 2;
    const bool isKnown = label.isEmpty() ? isAlone
                                         : isLabel(label, {QStringLiteral("lease"), QStringLiteral("id")},
                                                   {TypedWords::tr("lease %1")});
    return match.hasMatch() && isKnown ? readLeaseId(match.captured(2)) : std::nullopt;
}

QString noLeaseText(const QString &text)
{
    return TypedWords::tr("“%1” is not a lease ID. Enter it in hexadecimal as etcdctl prints it, or the long "
                          "decimal number.")
        .arg(text.trimmed());
}

} // namespace etcdscope
