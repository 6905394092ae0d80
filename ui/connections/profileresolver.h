// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/endpoints/srvlookup.h"
#include "core/connections/profiles/profile.h"
#include "core/connections/session/session.h"
#include "ui/connections/form/formgroup.h"

#include <QObject>

#include <functional>
#include <vector>

namespace etcdscope {

/// Turns a connection and its secrets into the settings for a session. It asks DNS for the endpoints first if
/// the connection has an SRV domain. Connections owns it, and its end cancels the pending look-ups.
class ProfileResolver final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ProfileResolver)

public:
    /// `dns` is borrowed and must outlive this object. If it is null, the system's name servers are asked.
    explicit ProfileResolver(SrvResolver *dns);

    /// Calls `proceed` once, and at once unless DNS is asked. If there is a problem, it calls `refuse` with
    /// the reason instead, or emits problemFound() if `refuse` is empty.
    void resolve(const Profile &profile, const ProfileSecrets &secrets,
                 const std::function<void(const SessionSettings &)> &proceed,
                 const std::function<void(const QString &)> &refuse = {});

signals:
    /// A connection cannot be opened. `text` is translated, and names the connection.
    void problemFound(const QString &text);

private:
    void settle(const Profile &profile, const ProfileSecrets &secrets,
                const std::function<void(const SessionSettings &)> &proceed,
                const std::function<void(const QString &)> &refuse);

    DnsSrvResolver m_systemDns;
    SrvResolver &m_dns;
    std::vector<Call<SrvEndpoints>> m_lookUps;
};

} // namespace etcdscope
