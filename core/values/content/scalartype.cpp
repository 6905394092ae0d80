// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/scalartype.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "core/values/content/coding.h"
#include "core/values/content/viewers/hexdump.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QRegularExpressionMatch>
#include <QUuid>

#include <array>

namespace etcdscope {

namespace {

constexpr quint64 highestOid = 1ULL << 53;
constexpr qint64 nanosecondsPerSecond = 1'000'000'000;

std::optional<qint64> readNanoseconds(const QString &text)
{
    static const QRegularExpression form(QStringLiteral(
        "^(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:\\d\\d:\\d\\d)(?:\\.(\\d{1,9}))?(Z|[-+]\\d\\d:\\d\\d)?$"));
    const QRegularExpressionMatch parts = form.match(text);
    const QString zone = parts.captured(4).isEmpty() ? QStringLiteral("Z") : parts.captured(4);
    const QDateTime time =
        QDateTime::fromString(parts.captured(1) + u'T' + parts.captured(2) + zone, Qt::ISODate);
    if (!time.isValid() ||
        std::abs(time.toSecsSinceEpoch()) >= std::numeric_limits<qint64>::max() / nanosecondsPerSecond)
        return std::nullopt;
    return time.toSecsSinceEpoch() * nanosecondsPerSecond +
           parts.captured(3).leftJustified(9, u'0').toLongLong();
}

} // namespace

int scalarSize(ScalarType type)
{
    return std::array{0, 0, 8, 16, 8, 8, 2, 20, 32}[size_t(type)];
}

QString scalarName(ScalarType type)
{
    constexpr std::array names{"String",    "Binary", "OID",      "UUID",    "Timestamp",
                               "Timestamp", "Slot",   "20 bytes", "32 bytes"};
    return QString::fromLatin1(names[size_t(type)]);
}

std::optional<QString> scalarText(ScalarType type, const QByteArray &bytes)
{
    using enum ScalarType;
    if (scalarSize(type) != 0 && bytes.size() != scalarSize(type))
        return std::nullopt;
    if (type == String)
        return firstInvalidUtf8(bytes) < 0 ? std::optional(printable(bytes)) : std::nullopt;
    if (type == Uuid)
        return QUuid::fromRfc4122(bytes).toString(QUuid::WithoutBraces);
    if (type == Binary || bytes.size() > 8)
        return QString::fromLatin1(bytes.toHex());
    Coding coding(bytes);
    qsizetype at = 0;
    const quint64 number =
        type == LittleTimestamp ? coding.takeLittle(at, 8) : coding.takeBig(at, scalarSize(type));
    if (type == Oid || type == Slot)
        return number <= highestOid ? std::optional(QString::number(number)) : std::nullopt;
    const qint64 rest = qint64(number) % nanosecondsPerSecond;
    return utcText(qint64(number) / nanosecondsPerSecond - (rest < 0),
                   rest < 0 ? rest + nanosecondsPerSecond : rest);
}

std::optional<QByteArray> scalarBytes(ScalarType type, const QString &text)
{
    using enum ScalarType;
    std::optional<QByteArray> bytes;
    if (type == String) {
        bytes = fromPrintable(text);
    } else if (type == Oid || type == Slot) {
        if (const auto number =
                Datum{Datum::Kind::Integer, text.trimmed().toStdString()}.toUnsigned(scalarSize(type)))
            bytes = bigEndian(*number, scalarSize(type));
    } else if (type == Timestamp || type == LittleTimestamp) {
        if (const auto time = readNanoseconds(text.trimmed()))
            bytes = type == Timestamp ? bigEndian(*time, 8) : littleEndian(*time, 8);
    } else {
        bytes = fromHexText(type == Uuid ? QString(text).remove(u'-').remove(u'{').remove(u'}') : text);
    }
    return bytes && scalarText(type, *bytes) ? bytes : std::nullopt;
}

QString utcText(qint64 seconds, qint64 nanoseconds)
{
    if (seconds < -62'135'596'800 || seconds > 253'402'300'799 || nanoseconds < 0 ||
        nanoseconds >= nanosecondsPerSecond)
        return {};
    QString fraction = QString::number(nanoseconds).rightJustified(9, u'0');
    while (fraction.endsWith(QLatin1String("000")))
        fraction.chop(3);
    static const QDateTime epoch = QDateTime::fromSecsSinceEpoch(0).toUTC();
    QString text = epoch.addSecs(seconds).toString(Qt::ISODate);
    return fraction.isEmpty() ? text : text.insert(text.size() - 1, u'.' + fraction);
}

} // namespace etcdscope
