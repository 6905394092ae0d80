// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/storetext.h"

#include "core/base/steadytime.h"
#include "core/session/link.h"
#include "core/values/textconversion.h"
#include "ui/widgets/format.h"
#include "ui/workspace/keytext.h"

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>

namespace etcdscope {

namespace {

struct StoreWords
{
    Q_DECLARE_TR_FUNCTIONS(StoreWords)
};

constexpr qint64 nearEnd = 10'000;            // milliseconds
constexpr qint64 longestTime = 1'000'000'000; // seconds

/// Of one unit, as it may be typed in English or in the user's language; 0 for none.
qint64 secondsIn(const QString &unit)
{
    //: Words that may be typed after a number, separated by blanks. The English words are always understood.
    const char *const seconds = QT_TRANSLATE_NOOP("StoreWords", "s sec second seconds");
    const std::pair<const char *, qint64> units[] = {
        {seconds, 1},
        {QT_TRANSLATE_NOOP("StoreWords", "m min minute minutes"), 60},
        {QT_TRANSLATE_NOOP("StoreWords", "h hour hours"), 3'600},
        {QT_TRANSLATE_NOOP("StoreWords", "d day days"), 86'400},
        {QT_TRANSLATE_NOOP("StoreWords", "w week weeks"), 604'800}};
    for (const auto &[words, length] : units) {
        if (QString(QLatin1String(words) + u' ' + StoreWords::tr(words))
                .split(u' ')
                .contains(unit, Qt::CaseInsensitive))
            return length;
    }
    return unit.isEmpty() ? 1 : 0;
}

/// Input methods for Chinese type digits and punctuation in full width.
QString narrowed(const QString &typed)
{
    return typed.normalized(QString::NormalizationForm_KC).simplified();
}

/// Takes only forms in which day and month cannot be mistaken for each other.
QDate readDate(const QString &text)
{
    for (const QStringView form : {u"yyyy-M-d", u"yyyy/M/d", u"d.M.yyyy"}) {
        if (const QDate date = QDate::fromString(text, form); date.isValid())
            return date;
    }
    return {};
}

} // namespace

QString positionText(const StoreFeatures &features, qint64 position)
{
    const QString number = formatNumber(position);
    return features.history ? StoreWords::tr("revision %1").arg(number)
                            : StoreWords::tr("index %1").arg(number);
}

QString spaceName(const KeyStore &store)
{
    return store.api() == Api::V2 ? StoreWords::tr("v2 keys") : StoreWords::tr("v3 keys");
}

QString unchangeableText()
{
    return StoreWords::tr("A snapshot cannot be changed.");
}

QString spaceState(Link &link)
{
    KeySpace &keys = link.keys();
    const LiveFeed &feed = keys.feed();
    const qint64 total = std::max(keys.index().keyCount(), feed.totalKeys());
    const QString count =
        keys.index().unreadCount() > 0
            ? StoreWords::tr("%1 loaded", "keys, of nobody knows how many").arg(keysText(total))
            : keysText(total);
    const QString at = positionText(keys.store().features(), feed.position().value);
    if (feed.isPolling())
        return StoreWords::tr("%1 · reloaded every few seconds").arg(count);
    switch (feed.state()) {
    case LiveFeed::State::Idle:
        return feed.position().isValid() ? StoreWords::tr("%1 · stopped at %2").arg(count, at)
                                         : StoreWords::tr("not loaded");
    case LiveFeed::State::Loading:
        return StoreWords::tr("loading…");
    case LiveFeed::State::CatchingUp:
        return StoreWords::tr("%1 · as of %2, catching up").arg(count, at);
    case LiveFeed::State::Live:
        if (link.snapshot())
            return StoreWords::tr("%1 · snapshot at %2").arg(count, at);
        if (link.silence() > StorePulse::longestSilence)
            return StoreWords::tr("%1 · no answer since %2").arg(count, at);
        return StoreWords::tr("%1 · live at %2").arg(count, at);
    case LiveFeed::State::Reconnecting:
        return StoreWords::tr("%1 · reconnecting").arg(count);
    case LiveFeed::State::Comparing:
        return StoreWords::tr("%1 · reloading").arg(count);
    case LiveFeed::State::Failed:
        return StoreWords::tr("cannot be loaded");
    }
    return {};
}

QString keyProblem(const StoreFeatures &features, const QByteArray &key)
{
    if (!features.binaryKeysAndValues && firstInvalidUtf8(key) >= 0)
        return StoreWords::tr("This API only accepts keys in UTF-8.");
    if (!features.explicitDirectories)
        return {};
    if (!key.startsWith('/'))
        return StoreWords::tr("The key must start with “/”.");
    const QList<QByteArray> segments = key.sliced(1).split('/');
    for (qsizetype i = 0; i < segments.size(); ++i) {
        if (segments[i].isEmpty() && i + 1 == segments.size())
            return key.size() == 1 ? StoreWords::tr("Enter a name after “/”.")
                                   : StoreWords::tr("A name ending in “/” is a directory, not a key.");
        if (segments[i].isEmpty() || segments[i] == "." || segments[i] == "..")
            return StoreWords::tr("The key must not contain “//” or parts named “.” or “..”.");
    }
    return {};
}

QString valueProblem(const StoreFeatures &features, const QByteArray &value)
{
    const qsizetype wrong = features.binaryKeysAndValues ? -1 : firstInvalidUtf8(value);
    if (wrong < 0)
        return {};
    return StoreWords::
        tr("This API only accepts UTF-8 text, and byte %1 is not UTF-8. Nothing was sent. Your text is kept.")
            .arg(formatNumber(wrong + 1));
}

QString timeLeftText(qint64 milliseconds)
{
    if (milliseconds <= 0)
        return StoreWords::tr("expiring", "of a key whose time to live is over");
    return formatDuration(std::chrono::seconds((milliseconds + 999) / 1'000));
}

bool isNearEnd(qint64 milliseconds)
{
    return milliseconds <= nearEnd;
}

std::optional<qint64> readDuration(const QString &text)
{
    // Three digits after a point or comma may be thousands, so they are refused.
    static const QRegularExpression part(
        QStringLiteral(R"(\G ?(\d{1,10})(?:[.,](\d\d?))?(?!\d) ?(?:(\p{L}+)\.?)?)"));
    qint64 seconds = 0;
    qsizetype at = 0;
    const QString trimmed = narrowed(text);
    while (at < trimmed.size()) {
        const QRegularExpressionMatch match = part.match(trimmed, at);
        const qint64 unit = match.hasMatch() ? secondsIn(match.captured(3)) : 0;
        const qint64 hundredths = match.captured(2).leftJustified(2, u'0').toInt() * unit;
        // A bare number must stand alone. "1 000" is not 1 s + 0 s, and "1 h 30" is hardly 1 h + 30 s.
        const bool lacksUnit = match.capturedLength(3) == 0 && match.capturedLength() != trimmed.size();
        if (unit == 0 || lacksUnit || hundredths % 100 != 0)
            return std::nullopt;
        seconds += match.captured(1).toLongLong() * unit + hundredths / 100;
        if (seconds > longestTime)
            return std::nullopt;
        at = match.capturedEnd();
    }
    return seconds > 0 ? std::optional(seconds) : std::nullopt;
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

QString timeOfDayText(qint64 moment)
{
    const QDateTime now = QDateTime::currentDateTime();
    const QDateTime then = now.addMSecs(moment - steadyNow());
    return then.date() == now.date() ? then.time().toString() : then.toString(u"yyyy-MM-dd HH:mm");
}

QString leaseText(qint64 lease)
{
    return QStringLiteral("%1").arg(lease, 16, 16, QLatin1Char('0'));
}

QString localReadText(Link &link)
{
    const std::optional<MemberStatus> &status = link.pulse().status();
    if (!link.keys().store().readsLocally())
        return {};
    return status ? StoreWords::tr("read from %1, may be stale")
                        .arg(shortName(link.memberName(status->memberId).toUtf8()))
                  : StoreWords::tr("read from one member, may be stale");
}

qint64 readPosition(QString text)
{
    text = text.trimmed().remove(QLocale().groupSeparator());
    return std::max<qint64>(text.mid(text.startsWith(u'r') ? 1 : 0).toLongLong(), 0);
}

} // namespace etcdscope
