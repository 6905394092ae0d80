// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/profileresolver.h"

#include "core/connections/session/profilesettings.h"
#include "ui/text/connections/profiletext.h"
#include "ui/text/errortext.h"

#include <utility>

namespace etcdscope {

ProfileResolver::ProfileResolver(SrvResolver *dns)
    : m_dns(dns ? *dns : m_systemDns)
{
}

void ProfileResolver::resolve(const Profile &profile, const ProfileSecrets &secrets,
                              const std::function<void(const SessionSettings &)> &proceed,
                              const std::function<void(const QString &)> &refuse)
{
    if (profile.srv.domain.isEmpty()) {
        settle(profile, secrets, proceed, refuse);
        return;
    }
    std::erase_if(m_lookUps, [](const auto &call) { return !call.isActive(); });
    const SrvScheme scheme = srvSchemeOf(profile);
    auto call = lookUpSrvEndpoints(m_dns, profile.srv.domain, profile.srv.serviceName, scheme,
                                   profile.connectTimeout);
    call.then(this, [this, profile, secrets, proceed, refuse, scheme](const Result<SrvEndpoints> &found) {
        Profile whole = profile;
        if (found)
            whole.endpoints += found->endpoints;
        else if (whole.endpoints.isEmpty()) {
            if (refuse)
                return refuse(errorSentence(found.error()));
            QString text = tr("The endpoints of %1 could not be found. %2", "a connection, why")
                               .arg(profileTitle(profile), errorSentence(found.error()));
            if (scheme == SrvScheme::AsNamed && found.error().kind != ErrorKind::NotFound)
                text += QLatin1Char(' ') + tr("Nothing was sent because the cluster may use TLS. If it does "
                                              "not, set “Encrypted” to “Never (http)” in the connection.");
            emit problemFound(text);
            return;
        }
        settle(whole, secrets, proceed, refuse);
    });
    m_lookUps.push_back(std::move(call));
}

void ProfileResolver::settle(const Profile &profile, const ProfileSecrets &secrets,
                             const std::function<void(const SessionSettings &)> &proceed,
                             const std::function<void(const QString &)> &refuse)
{
    auto settings = sessionSettings(profile);
    if (!settings && refuse)
        return refuse(errorSentence(settings.error()));
    if (!settings) {
        emit problemFound(tr("%1 cannot be opened. %2", "a connection, why")
                              .arg(profileTitle(profile), errorSentence(settings.error())));
        return;
    }
    settings->login.password = secrets.password.value_or(QString());
    if (profile.usesToken)
        settings->login = {.user = {}, .password = {}, .token = secrets.token.value_or(QString())};
    settings->keyPassphrase = secrets.passphrase.value_or(QString());
    settings->proxyPassword = secrets.proxyPassword.value_or(QString());
    proceed(*settings);
}

} // namespace etcdscope
