// SPDX-License-Identifier: Apache-2.0
#include "core/connections/diagnosis/endpointroute.h"

#include "core/client/net/callpolicy.h"
#include "core/connections/session/sessionnetwork.h"

#include <QNetworkReply>

#include <utility>

namespace etcdscope {

EndpointRoute::EndpointRoute(const SessionSettings &settings, const TlsIdentity &identity, QUrl endpoint)
    : m_settings(settings)
    , m_identity(identity)
    , m_endpoint(std::move(endpoint))
{
    m_policy.setReadOnly(true);
}

void EndpointRoute::openSocketGate()
{
    m_gate = std::make_unique<SocketGate>(QList{m_endpoint});
}

QNetworkProxy EndpointRoute::proxy() const
{
    return m_gate ? m_gate->proxy() : networkProxy(m_settings.proxy, m_settings.proxyPassword);
}

void EndpointRoute::prepareNetwork()
{
    for (NetworkAccess *network : {&m_network, &m_polls}) {
        network->setCallPolicy(&m_policy);
        network->setProxy(proxy());
        network->setConnectionTiming({.connect = m_settings.connectTimeout});
        network->setTlsIdentity(m_identity);
    }
}

void EndpointRoute::get(const QString &path, const QObject *context, Next next)
{
    QUrl url = m_endpoint;
    url.setPath(m_settings.basePath + path, QUrl::StrictMode);
    QNetworkRequest request(url);
    if (const QString host = url.host(); host != m_place) { // Qt's HTTP would wait at the silent address
        request.setRawHeader("Host", EndpointSet::hostAndPort(url));
        request.setPeerVerifyName(host);
        url.setHost(m_place);
        request.setUrl(url);
    }
    CallInfo{
        .method = "GET " + path.toLatin1(), .mutates = false, .key = {}, .deadline = m_settings.callTimeout}
        .attachTo(request);
    QNetworkReply *reply = m_network.get(request);
    QObject::connect(reply, &QNetworkReply::finished, context, [this, reply, next = std::move(next)] {
        reply->deleteLater();
        m_answersHttp =
            m_answersHttp || reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt() > 0;
        // A server that is not etcd may send an endless answer.
        next(reply->isReadable() ? reply->read(64 * 1024) : QByteArray());
    });
}

} // namespace etcdscope
