// SPDX-License-Identifier: Apache-2.0
#include "app/cli/connectionnames.h"

#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/session/session.h"
#include "ui/text/connections/profiletext.h"

#include <QCryptographicHash>
#include <QDir>

namespace etcdscope {

QUuid profileNamed(const QList<Profile> &profiles, const QString &name)
{
    QList<QUuid> similar;
    for (const Profile &profile : profiles) {
        const QString title = profileTitle(profile);
        if (title == name)
            return profile.id;
        if (title.compare(name, Qt::CaseInsensitive) == 0)
            similar += profile.id;
    }
    return similar.size() == 1 ? similar.first() : QUuid();
}

QString shelfName(const SessionSettings &settings)
{
    if (!settings.profile.isNull())
        return settings.profile.toString(QUuid::WithoutBraces);
    QStringList addresses;
    const auto urls = settings.endpoints.urls();
    for (const QUrl &url : urls)
        addresses += endpointText(url);
    addresses.sort();
    if (settings.tunnel.isSet())
        addresses << settings.tunnel.jumpHosts << settings.tunnel.farEnd();
    const QByteArray hash =
        QCryptographicHash::hash(addresses.join(u'\n').toUtf8(), QCryptographicHash::Sha256);
    return QStringLiteral("address-") + QString::fromLatin1(hash.toHex().first(24));
}

QString preferencesPath(const QString &stateFolder, const SessionSettings &settings, Api api)
{
    return QDir(stateFolder)
        .filePath(QLatin1String("preferences/") + shelfName(settings) +
                  QLatin1String(api == Api::V2 ? "-v2.ini" : ".ini"));
}

} // namespace etcdscope
