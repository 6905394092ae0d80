// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/answers.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>

namespace etcdscope::v2 {

Result<QJsonObject> objectOf(const Result<Response> &response)
{
    if (!response)
        return response.error();
    const QJsonDocument document = QJsonDocument::fromJson(response->body);
    if (document.isObject())
        return document.object();
    return Error{.kind = ErrorKind::Protocol,
                 .fate = RequestFate::MaybeSent,
                 .httpStatus = response->status,
                 .detail = QStringLiteral("not an answer of etcd's v2 API")};
}

QStringList textsOf(const QJsonValue &value)
{
    QStringList texts;
    const QJsonArray array = value.toArray();
    for (const QJsonValue &text : array)
        texts.append(text.toString());
    return texts;
}

QObject *lastingContext()
{
    return QCoreApplication::instance();
}

Request jsonRequest(Request::Verb verb, const QByteArray &path, const QJsonObject &body)
{
    return {.verb = verb,
            .path = path,
            .body = QJsonDocument(body).toJson(QJsonDocument::Compact),
            .bodyKind = Request::Body::Json};
}

} // namespace etcdscope::v2
