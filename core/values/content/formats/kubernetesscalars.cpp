// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/kubernetesscalars.h"

#include "core/values/content/scalartype.h"

#include <QDate>
#include <QRegularExpression>
#include <QString>
#include <QTime>

#include <algorithm>
#include <charconv>
#include <system_error>

namespace etcdscope {

namespace {

bool dropLeadingDigits(std::string_view &text)
{
    const auto count = std::ranges::find_if(text, [](char c) { return c < '0' || c > '9'; }) - text.begin();
    text.remove_prefix(size_t(count));
    return count > 0;
}

void dropLeadingSign(std::string_view &text)
{
    if (text.starts_with('+') || text.starts_with('-'))
        text.remove_prefix(1);
}

} // namespace

bool isKubernetesQuantity(std::string_view text)
{
    if (text.empty())
        return false;
    dropLeadingSign(text);
    bool hasDigits = dropLeadingDigits(text);
    if (text.starts_with('.')) {
        text.remove_prefix(1);
        hasDigits |= dropLeadingDigits(text);
    }
    // An API server accepts a suffix without digits, such as "Gi", except for Pi, Ei and exponents below -9.
    const auto beginsWithOneOf = [&text](std::string_view letters) {
        return letters.find(text.front()) != std::string_view::npos;
    };
    if (text.size() < 2)
        return text.empty() || beginsWithOneOf("numkMGTPE");
    if (text.substr(1) == "i")
        return beginsWithOneOf(hasDigits ? "KMGTPE" : "KMGT");
    if (!beginsWithOneOf("eE") || text.substr(1).starts_with("+-"))
        return false;
    text.remove_prefix(text[1] == '+' ? 2 : 1);
    qint64 exponent = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), exponent);
    return error == std::errc() && end == text.data() + text.size() && (hasDigits || exponent >= -9);
}

std::optional<KubernetesTime> parseKubernetesTime(std::string_view text)
{
    static const QRegularExpression form(QStringLiteral(
        R"(^(\d{4})-(\d\d)-(\d\d)T(\d\d?):(\d\d):(\d\d)(?:[.,](\d+))?(?:Z|([+-])([01]\d|2[0-4]):([0-5]\d))\z)"));
    const QRegularExpressionMatch match =
        form.match(QString::fromLatin1(text.data(), qsizetype(text.size())));
    const auto part = [&match](int group) { return match.capturedView(group).toInt(); };
    const QDate date(part(1), part(2), part(3));
    const QTime time(part(4), part(5), part(6));
    if (!match.hasMatch() || !date.isValid() || !time.isValid())
        return std::nullopt;
    const int offset = (match.capturedView(8) == u"-" ? -60 : 60) * (60 * part(9) + part(10));
    return KubernetesTime{QDate(1970, 1, 1).daysTo(date) * 86'400 + QTime(0, 0).secsTo(time) - offset,
                          match.captured(7).leftJustified(9, u'0', true).toInt(), match.capturedLength(7)};
}

QByteArray kubernetesTimeText(const KubernetesTime &time, bool hasMicroseconds)
{
    QString text = utcText(time.seconds, 0);
    if (hasMicroseconds && !text.isEmpty())
        text.insert(text.size() - 1, QString::asprintf(".%06lld", time.nanoseconds / 1'000));
    return text.toLatin1();
}

std::optional<QByteArray> parseKubernetesBytes(QByteArray text)
{
    text.removeIf([](char c) { return c == '\n' || c == '\r'; });
    const auto bytes = QByteArray::fromBase64Encoding(text, QByteArray::AbortOnBase64DecodingErrors);
    return bytes && text.size() % 4 == 0 && !text.endsWith("===") ? std::optional(*bytes) : std::nullopt;
}

} // namespace etcdscope
