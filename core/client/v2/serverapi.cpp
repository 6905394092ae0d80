// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/serverapi.h"

#include "core/client/v2/answers.h"

#include <QJsonDocument>
#include <QVersionNumber>

namespace etcdscope::v2 {

bool ServerVersion::isAtLeast(int major, int minor) const
{
    const QVersionNumber number = QVersionNumber::fromString(server);
    return !number.isNull() && number >= QVersionNumber(major, minor);
}

Call<ServerVersion> askVersion(Client &client)
{
    return client.send({.path = "/version", .isBelowVersion = false})
        .transform([](const Result<Response> &response) -> Result<ServerVersion> {
            if (!response)
                return response.error();
            return versionOf(response->body);
        });
}

ServerVersion versionOf(const QByteArray &body)
{
    const QJsonDocument document = QJsonDocument::fromJson(body);
    if (!document.isObject()) { // "etcd 0.4.9"
        return {.server = QString::fromUtf8(body.simplified()).section(QLatin1Char(' '), -1), .cluster = {}};
    }
    const QJsonObject object = document.object();
    const QString cluster = object.value(QLatin1String("etcdcluster")).toString();
    // 2.0 and 2.1 say it otherwise.
    const QString server = object.value(QLatin1String("etcdserver")).toString();
    return {.server = server.isEmpty() ? object.value(QLatin1String("releaseVersion")).toString() : server,
            .cluster = cluster == QLatin1String("not_decided") ? QString() : cluster};
}

} // namespace etcdscope::v2
