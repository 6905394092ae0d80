// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/v2link.h"

#include "core/client/net/login.h"
#include "core/client/v2/client.h"
#include "core/client/v2/v2services.h"

namespace etcdscope {

V2Link::V2Link(std::shared_ptr<v2::Client> client, const Scope &scope, QObject *parent)
    : Link(v2Services(client), scope, parent)
    , m_client(std::move(client))
    , m_versions(*m_client, *members(), pulse())
{
    m_client->setIdentity(scope.identity);
    connect(m_client.get(), &v2::Client::endpointChanged, this, &Link::endpointChanged, Qt::QueuedConnection);
}

V2Link::~V2Link() = default;

void V2Link::setLogin(const Login &login)
{
    m_client->setCredentials(login.user, login.password);
}

const EndpointSet *V2Link::endpoints() const
{
    return &m_client->endpoints();
}

bool V2Link::addEndpoint(const QUrl &endpoint)
{
    return m_client->addEndpoint(endpoint);
}

} // namespace etcdscope
