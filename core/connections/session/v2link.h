// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/session/link.h"
#include "core/connections/session/memberversions.h"

namespace etcdscope {

namespace v2 {
class Client;
}

/// The link to etcd's v2 API.
class V2Link final : public Link
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(V2Link)

public:
    V2Link(std::shared_ptr<v2::Client> client, const Scope &scope, QObject *parent = nullptr);
    ~V2Link() override;

    [[nodiscard]] QString transportName() const override { return QStringLiteral("HTTP"); }
    void setLogin(const Login &login) override;
    [[nodiscard]] MemberVersions &versions() { return m_versions; }

protected:
    [[nodiscard]] const EndpointSet *endpoints() const override;
    bool addEndpoint(const QUrl &endpoint) override;

private:
    const std::shared_ptr<v2::Client> m_client;
    MemberVersions m_versions;
};

} // namespace etcdscope
