// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/token.h"

#include <QByteArray>
#include <QChar>
#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>
#include <QJsonValue>
#include <QRegularExpression>
#include <QString>

#include <algorithm>

namespace etcdscope {

QString cleanToken(const QString &pasted)
{
    static const QRegularExpression around(QStringLiteral(R"(^[\s"']*(Bearer\s)?|[\s"'])"),
                                           QRegularExpression::CaseInsensitiveOption |
                                               QRegularExpression::UseUnicodePropertiesOption);
    return QString(pasted).remove(around);
}

bool isToken(const QString &text)
{
    return !text.isEmpty() && text.size() <= maxTokenLength &&
           std::ranges::all_of(text, [](QChar one) { return one > u' ' && one <= u'~'; });
}

TokenClaims TokenClaims::of(const QString &token)
{
    if (token.count(u'.') != 2)
        return {};
    const QByteArray json =
        QByteArray::fromBase64(token.section(u'.', 1, 1).toLatin1(), QByteArray::Base64UrlEncoding);
    const QJsonObject claims = QJsonDocument::fromJson(json).object();
    constexpr qint64 lastSecond = 253'402'300'799; // the end of the year 9999
    const qint64 end = claims.value(u"exp").toInteger();
    return {.isJwt = true,
            .user = claims.value(u"username").toString(),
            .expiry = end > 0 && end <= lastSecond ? QDateTime::fromSecsSinceEpoch(end) : QDateTime()};
}

} // namespace etcdscope
