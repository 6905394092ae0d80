// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/viewers/webtoken.h"

#include "core/base/printable.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>
#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>
#include <QJsonValue>
#include <QTimeZone>

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

/// Splits a JWT at its dots. Returns an empty list if the bytes cannot be a token.
QByteArrayList tokenParts(QByteArrayView bytes)
{
    QByteArrayView token = bytes.size() <= WebToken::maxSize ? bytes.trimmed() : QByteArrayView();
    if (const QByteArrayView scheme("Bearer "); token.startsWith(scheme))
        token = token.sliced(scheme.size());
    const auto isOfToken = [](char c) {
        const bool isLetter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        const bool isPunctuation = c == '-' || c == '_' || c == '=' || c == '.';
        return isLetter || (c >= '0' && c <= '9') || isPunctuation;
    };
    // A JWT begins with "e", because its header is JSON, and that is the Base64 of a leading "{".
    return token.startsWith('e') && std::ranges::all_of(token, isOfToken) ? token.toByteArray().split('.')
                                                                          : QByteArrayList();
}

QByteArray decodedPart(const QByteArray &part)
{
    return QByteArray::fromBase64(part, QByteArray::Base64UrlEncoding);
}

bool isTokenHeader(const QByteArray &json)
{
    return QJsonDocument::fromJson(json).object().value(u"alg").isString();
}

QDateTime claimedTime(const QJsonValue &claim)
{
    constexpr double endOfYear9999 = 253'402'300'799;
    const double seconds = claim.toDouble(-1);
    return seconds >= 0 && seconds <= endOfYear9999
               ? QDateTime::fromSecsSinceEpoch(qint64(seconds), QTimeZone::utc())
               : QDateTime();
}

} // namespace

std::optional<WebToken> WebToken::read(QByteArrayView bytes)
{
    const QByteArrayList parts = tokenParts(bytes);
    if (parts.size() != 3)
        return std::nullopt;
    WebToken token{.header = decodedPart(parts[0]), .claims = decodedPart(parts[1])};
    const QJsonDocument document = QJsonDocument::fromJson(token.claims);
    if (!isTokenHeader(token.header) || !document.isObject())
        return std::nullopt;
    const QJsonObject claims = document.object();
    token.subject = printable(claims.value(u"sub").toString().toUtf8());
    token.isSigned = !parts[2].isEmpty();
    token.issuedAt = claimedTime(claims.value(u"iat"));
    token.notBefore = claimedTime(claims.value(u"nbf"));
    token.expires = claimedTime(claims.value(u"exp"));
    return token;
}

bool WebToken::startsWithHeader(QByteArrayView bytes)
{
    const QByteArrayList parts = tokenParts(bytes);
    return parts.size() > 1 && isTokenHeader(decodedPart(parts[0]));
}

} // namespace etcdscope
