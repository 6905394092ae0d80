// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/endpointchannel.h"

#include "core/client/net/callpolicy.h"
#include "core/client/net/networkaccess.h"
#include "core/client/rpc/credentials.h"
#include "core/client/rpc/methods.h"

#include <QCoreApplication>
#include <QNetworkRequest>

namespace etcdscope {

namespace {

CallInfo callInfo(const Method &method, const CallOptions &options)
{
    const bool mutates = method.mutates && !options.readOnly;
    return {.method = QByteArray(method.name),
            .mutates = mutates,
            .key = options.key,
            .deadline = options.deadline,
            .isAutomatic = options.isAutomatic,
            .permit = options.permit,
            .lease = options.lease,
            .onlyRemovesKey = options.onlyRemovesKey,
            .txn = options.txn,
            .connection = options.connection,
            .pinned = options.pinned,
            .isProbe = &method == &methods::status,
            .origin = mutates ? CallOrigin::User : options.origin};
}

/// Whether the server is told the deadline. It counts the whole time, and would end a long transfer.
bool tellsDeadline(const Method &method, const CallOptions &options, const LinkSpeed &link)
{
    const bool isRange = &method == &methods::range || &method == &methods::rangeStream;
    return options.deadline > 0 && !isRange && !link.isRemote;
}

QByteArray userAgent()
{
    const QByteArray version = QCoreApplication::applicationVersion().toLatin1();
    return version.isEmpty() ? QByteArrayLiteral("etcdscope") : "etcdscope/" + version;
}

/// At most eight digits and a unit (gRPC over HTTP/2, "Timeout").
QByteArray grpcTimeout(int milliseconds)
{
    constexpr int eightDigits = 99'999'999;
    if (milliseconds > eightDigits)
        return QByteArray::number(milliseconds / 1000) + 'S';
    return QByteArray::number(milliseconds) + 'm';
}

} // namespace

EndpointChannel::EndpointChannel(NetworkAccess &network, QUrl endpoint, const Dialect &dialect)
    : m_network(network)
    , m_endpoint(std::move(endpoint))
    , m_dialect(dialect)
{
}

std::shared_ptr<CallPermit> EndpointChannel::permit() const
{
    return m_network.permit();
}

LinkSpeed EndpointChannel::linkSpeed() const
{
    return m_network.linkSpeed(m_endpoint);
}

QNetworkRequest EndpointChannel::networkRequest(const QByteArray &path, const Method &method,
                                                const CallOptions &options) const
{
    QUrl url = m_endpoint;
    url.setPath(QString::fromUtf8(path), QUrl::StrictMode);
    QNetworkRequest request(url);
    request.setHeader(QNetworkRequest::ContentTypeHeader, QString::fromLatin1(m_dialect.contentType));
    request.setRawHeader("user-agent", userAgent());
    if (tellsDeadline(method, options, linkSpeed()))
        request.setRawHeader("grpc-timeout", grpcTimeout(options.deadline));
    if (m_credentials && !m_credentials->token().isEmpty())
        request.setRawHeader(m_dialect.tokenHeader, m_credentials->token());
    for (const auto &[name, value] : options.metadata)
        request.setRawHeader(m_dialect.metadataPrefix + name, value);
    callInfo(method, options).attachTo(request);
    return request;
}

} // namespace etcdscope
