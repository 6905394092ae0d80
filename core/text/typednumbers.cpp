// SPDX-License-Identifier: Apache-2.0
#include "core/text/typednumbers.h"

#include <QLocale>
#include <QRegularExpression>

namespace etcdscope {

namespace {

/// Trims the text, and converts full-width digits, no-break spaces and the Unicode minus sign to ASCII.
QString plainDigits(const QString &text)
{
    return text.normalized(QString::NormalizationForm_KC).trimmed().replace(u'\u2212', u'-');
}

} // namespace

std::optional<qint64> readWholeNumber(const QString &text)
{
    static const QRegularExpression grouped(
        QStringLiteral("^-?[1-9]\\d{0,2}([,. '\u2019_])\\d{3}(\\1\\d{3})*$"));
    QString digits = plainDigits(text);
    if (const QRegularExpressionMatch match = grouped.match(digits); match.hasMatch())
        digits.remove(match.captured(1));
    bool isNumber = false;
    if (const qint64 number = digits.toLongLong(&isNumber); isNumber)
        return number;
    // Try the locale's digits and grouping. Qt accepts misplaced separators, so the number must round-trip.
    const qint64 number = QLocale().toLongLong(text, &isNumber);
    return isNumber && QLocale().toString(number) == text.trimmed() ? std::optional(number) : std::nullopt;
}

std::optional<qint64> readLeaseId(const QString &text)
{
    static const QRegularExpression form(QStringLiteral("^(-?)(?:(\\d{17,20})|(?:0x)?([0-9a-f]{1,16}))$"),
                                         QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = form.match(plainDigits(text));
    const bool isDecimal = match.capturedLength(2) > 0;
    bool isNumber = false;
    const quint64 number = match.captured(isDecimal ? 2 : 3).toULongLong(&isNumber, isDecimal ? 10 : 16);
    const bool isNegative = match.capturedLength(1) > 0;
    if (!isNumber || (isNegative && number > quint64(1) << 63))
        return std::nullopt;
    return qint64(isNegative ? 0 - number : number);
}

} // namespace etcdscope
