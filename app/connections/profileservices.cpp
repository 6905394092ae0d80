// SPDX-License-Identifier: Apache-2.0
#include "app/connections/profileservices.h"

#include "core/connections/session/profilesettings.h"
#include "ui/text/connections/profiletext.h"
#include "ui/text/errortext.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QHostAddress>
#include <QSet>
#include <QSettings>

namespace etcdscope {

namespace {

struct ServicesText
{
    Q_DECLARE_TR_FUNCTIONS(ProfileServices)
};

QSet<QByteArray> addressesOf(const SessionSettings &settings)
{
    QSet<QByteArray> addresses;
    const QList<QUrl> urls = settings.endpoints.urls() + settings.olderEndpoints;
    for (const QUrl &url : urls) {
        // Loopback behind a tunnel is another computer. Other addresses may be reached both ways.
        const bool isLoopback = url.host() == u"localhost" || QHostAddress(url.host()).isLoopback();
        addresses.insert(EndpointSet::hostAndPort(url) +
                         (isLoopback ? settings.tunnel.farEnd().toUtf8() : QByteArray()));
    }
    return addresses;
}

} // namespace

ProfileServices::ProfileServices(QSettings &settings)
    : store(QFileInfo(settings.fileName()).dir().filePath(QStringLiteral("profiles.json")))
    , keeper(keychain, thisRun)
    , connections(store, keeper, &settings)
    , reading(store.load())
{
    store.follow();
    connections.removal().forgetEarlier();
}

QString ProfileServices::loadProblem() const
{
    if (reading.newer)
        return ServicesText::tr(
                   "The connections were saved by a newer version of Etcdscope. The file is not changed: %1")
            .arg(QDir::toNativeSeparators(store.path()));
    if (reading.error && !reading.setAside.isEmpty())
        return reading.source == ProfileFile::Source::Backup
                   ? ServicesText::tr("The connections file was damaged and has been restored from its "
                                      "backup. The damaged file was saved as %1.")
                         .arg(QDir::toNativeSeparators(reading.setAside))
                   : ServicesText::tr(
                         "The connections file is damaged, and there is no backup. It was saved as %1.")
                         .arg(QDir::toNativeSeparators(reading.setAside));
    if (reading.error)
        return withRawError(ServicesText::tr("The connections could not be loaded."),
                            reading.error->toString());
    if (!reading.unread.isEmpty())
        return ServicesText::tr("%n connection setting(s) could not be read and were reset to safe defaults.",
                                nullptr, int(reading.unread.size()));
    return {};
}

std::optional<Profile> ProfileServices::productionAt(const SessionSettings &settings) const
{
    const QSet<QByteArray> wanted = addressesOf(settings);
    const auto profiles = store.profiles();
    for (const Profile &profile : profiles) {
        if (!profile.environment.isProduction())
            continue;
        const auto its = sessionSettings(profile);
        if (its && addressesOf(*its).intersects(wanted))
            return profile;
    }
    return std::nullopt;
}

void ProfileServices::heedProduction(SessionSettings &settings) const
{
    if (const auto production = productionAt(settings)) {
        settings.environment = production->environment;
        settings.readOnly = settings.readOnly || production->readOnly;
        settings.keepWork = settings.keepWork && production->keepWork;
        settings.keepHistory = production->keepHistory;
    }
}

QList<QUuid> ProfileServices::opened() const
{
    QList<QUuid> ids;
    const auto profiles = store.profiles();
    for (const Profile &profile : profiles) {
        if (profile.autoOpen)
            ids += profile.id;
    }
    return ids;
}

} // namespace etcdscope
