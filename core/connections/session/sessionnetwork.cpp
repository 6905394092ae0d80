// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/sessionnetwork.h"

#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/tls/tlsidentity.h"
#include "core/client/tunnel/tunnel.h"
#include "core/connections/session/sessionpolicy.h"
#include "core/connections/session/sessionsettings.h"
#include "core/connections/session/socketgate.h"

#include <QNetworkReply>
#include <QPointer>
#include <QSslCertificate>

#include <algorithm>

namespace etcdscope {

QNetworkProxy networkProxy(const ProxySettings &settings, const QString &password)
{
    switch (settings.kind) {
    case ProxySettings::Kind::System:
        return QNetworkProxy(QNetworkProxy::DefaultProxy);
    case ProxySettings::Kind::None:
        return QNetworkProxy(QNetworkProxy::NoProxy);
    case ProxySettings::Kind::Http:
    case ProxySettings::Kind::Socks5:
        break;
    }
    const auto type =
        settings.kind == ProxySettings::Kind::Http ? QNetworkProxy::HttpProxy : QNetworkProxy::Socks5Proxy;
    return QNetworkProxy(type, settings.host, quint16(settings.port), settings.user, password);
}

std::unique_ptr<Tunnel> makeTunnel(const SessionSettings &settings)
{
    const QUrl first = settings.endpoints.urls().value(0);
    auto tunnel = std::make_unique<Tunnel>(settings.tunnel, first, settings.connectTimeout);
    const bool isEncrypted = first.scheme() == QLatin1String("https");
    tunnel->setCompression(settings.compression && !isEncrypted); // TLS records do not shrink
    if (isEncrypted && settings.tls.isOnSshHost)
        tunnel->setFilesToRead(settings.tls.files(), settings.tls.usesSudo);
    return tunnel;
}

SessionNetwork::SessionNetwork(CallPolicy &policy)
{
    m_calls.setCallPolicy(&policy);
    m_polls.setCallPolicy(&policy);
}

SessionNetwork::~SessionNetwork() = default;

void SessionNetwork::confineTo(const QNetworkProxy &proxy)
{
    m_isConfined = true;
    m_calls.setProxy(proxy);
    m_polls.setProxy(proxy);
}

std::optional<Error> SessionNetwork::prepare(const SessionSettings &settings)
{
    const QList<QUrl> urls = settings.endpoints.urls();
    if (!m_isConfined && !m_sockets && std::ranges::any_of(urls, isSocket))
        m_sockets = std::make_unique<SocketGate>(urls);
    const QNetworkProxy proxy = networkProxy(settings.proxy, settings.proxyPassword);
    for (NetworkAccess *network : {&m_calls, &m_polls}) {
        if (m_sockets)
            network->setProxy(proxy, m_sockets->proxy());
        else if (!m_isConfined)
            network->setProxy(proxy);
        network->setAllowsCompression(settings.compression);
        network->setConnectionTiming({.connect = settings.connectTimeout});
    }
    if (std::optional<Error> error = loadCertificates(settings))
        return error;
    const bool isHopeless =
        std::ranges::all_of(urls, [](const QUrl &url) { return socketProblem(url).has_value(); });
    return isHopeless ? socketProblem(urls.value(0)) : std::nullopt;
}

std::optional<Error> SessionNetwork::loadCertificates(const SessionSettings &settings)
{
    if (settings.endpoints.current().scheme() != QLatin1String("https"))
        return std::nullopt;
    const Result<TlsIdentity> identity = loadTlsIdentity(settings.tls, settings.keyPassphrase, m_remoteFiles);
    if (!identity)
        return identity.error();
    for (NetworkAccess *network : {&m_calls, &m_polls})
        network->setTlsIdentity(*identity);
    m_fileForms = identity->forms;
    m_certificateName =
        identity->configuration.localCertificate().subjectInfo(QSslCertificate::CommonName).value(0).toUtf8();
    return std::nullopt;
}

void SessionNetwork::dropConnections()
{
    m_calls.dropConnections();
    m_polls.dropConnections();
}

void SessionNetwork::endWritingStreams(const CallPolicy &policy)
{
    QList<QPointer<QNetworkReply>> writing;
    const auto replies = m_calls.findChildren<QNetworkReply *>(QString(), Qt::FindDirectChildrenOnly);
    for (QNetworkReply *reply : replies) {
        const CallInfo call = CallInfo::of(reply->request());
        if (!reply->isFinished() && SessionPolicy::isWritingStream(call) && policy.refusal(call))
            writing.append(reply);
    }
    for (const QPointer<QNetworkReply> &reply : writing) {
        if (!reply)
            continue;
        reply->setProperty(NetworkAccess::RefusedProperty, true);
        reply->abort();
    }
}

} // namespace etcdscope
