// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/transporterror.h"

#include "core/client/net/http2/http2reply.h"
#include "core/client/net/networkaccess.h"
#include "core/client/net/pinnedconnection.h"
#include "core/client/net/tls/tlscause.h"
#include "core/client/net/tls/tlstrust.h"

#include <QSslConfiguration>

namespace etcdscope {

namespace {

constexpr int proxyLoginStatus = 407;

ErrorKind kindOf(Http2Reply::Failure failure)
{
    using Failure = Http2Reply::Failure;
    switch (failure) {
    case Failure::TlsFailed:
        return ErrorKind::Tls;
    case Failure::NoHttp2:
    case Failure::ProtocolError:
        return ErrorKind::Protocol;
    case Failure::DeadlineExceeded:
        return ErrorKind::Timeout;
    case Failure::Cancelled:
        return ErrorKind::Local;
    case Failure::GoAway:
        return ErrorKind::Unavailable;
    case Failure::None:
    case Failure::ConnectFailed:
    case Failure::ConnectionClosed:
    case Failure::PeerSilent:
    case Failure::StreamReset:
        break;
    }
    return ErrorKind::Network;
}

// Qt does not say how far a request of its own HTTP came: only what fails before the first byte is certain.
std::pair<ErrorKind, RequestFate> classify(const QNetworkReply &reply)
{
    if (reply.property(NetworkAccess::RefusedProperty).toBool())
        return {ErrorKind::ReadOnly, RequestFate::NotSent};
    if (reply.property(PinnedConnection::withheldProperty).toBool())
        return {ErrorKind::Network, RequestFate::NotSent};
    if (reply.property(NetworkAccess::DeadlineProperty).toBool())
        return {ErrorKind::Timeout, RequestFate::MaybeSent};
    if (reply.property(NetworkAccess::ConnectionsLostProperty).toBool())
        return {ErrorKind::Network, RequestFate::MaybeSent};
    if (reply.property(NetworkAccess::TlsCauseProperty).isValid())
        return {ErrorKind::Tls, RequestFate::NotSent};
    switch (reply.error()) {
    case QNetworkReply::ConnectionRefusedError:
    case QNetworkReply::HostNotFoundError:
    case QNetworkReply::ProxyConnectionRefusedError:
    case QNetworkReply::ProxyNotFoundError:
    case QNetworkReply::ProxyAuthenticationRequiredError:
        return {ErrorKind::Network, RequestFate::NotSent};
    case QNetworkReply::SslHandshakeFailedError:
        return {ErrorKind::Tls, RequestFate::NotSent};
    case QNetworkReply::TimeoutError:
        return {ErrorKind::Timeout, RequestFate::MaybeSent};
    case QNetworkReply::OperationCanceledError:
        return {ErrorKind::Local, RequestFate::MaybeSent};
    case QNetworkReply::ProtocolUnknownError:
        return {ErrorKind::Local, RequestFate::NotSent};
    default:
        return {ErrorKind::Network, RequestFate::MaybeSent};
    }
}

TlsCause tlsCauseOf(const QNetworkReply &reply)
{
    if (const QVariant cause = reply.property(NetworkAccess::TlsCauseProperty); cause.isValid())
        return TlsCause(cause.toInt());
    return causeOfHandshake(reply.errorString(), reply.request().sslConfiguration().localCertificate());
}

/// With TLS 1.3 a server refuses a client certificate after the handshake. Qt's HTTP calls that a network
/// error, and often misses the alert. Returns None if the connection may have ended for another reason.
TlsCause lateRefusalOf(const QNetworkReply &reply)
{
    if (!reply.property(HandshakeProperty).toBool())
        return TlsCause::None;
    if (const TlsCause cause = tlsCauseOf(reply); cause != TlsCause::Other && cause != TlsCause::NotTls)
        return cause;
    return reply.error() == QNetworkReply::RemoteHostClosedError &&
                   isForServersOnly(reply.request().sslConfiguration().localCertificate())
               ? TlsCause::ClientCertificateForServers
               : TlsCause::None;
}

} // namespace

std::optional<Error> transportOutcome(const QNetworkReply &reply)
{
    const QNetworkReply::NetworkError code = reply.error();
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    // From 200 on Qt reports what the server said, which stands in the body.
    if (code == QNetworkReply::NoError || (status != 0 && code >= 200))
        return std::nullopt;
    Error error = transportError(reply);
    if (status != 0) {
        error.fate = RequestFate::MaybeSent;
        if (error.kind == ErrorKind::Protocol)
            error.kind = ErrorKind::Network;
    }
    return error;
}

bool isOfProxyLogin(const Error &error)
{
    return error.httpStatus == proxyLoginStatus;
}

bool isForeignAnswer(const Error &error)
{
    const bool isOfEtcd =
        error.grpcCode >= 0 || error.v2Code != 0 ||
        !(error.serverMessage.isEmpty() || error.serverMessage.startsWith(QLatin1Char('<')));
    if (isOfEtcd || error.httpStatus < 400)
        return false;
    switch (error.kind) {
    case ErrorKind::TooLarge:
    case ErrorKind::Unavailable:
    case ErrorKind::PermissionDenied:
    case ErrorKind::Protocol:
        return true;
    default:
        return false;
    }
}

Error transportError(const QNetworkReply &reply)
{
    Error error;
    error.detail = reply.errorString();
    error.httpStatus = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    if (const auto *http2 = qobject_cast<const Http2Reply *>(&reply)) {
        error.kind = kindOf(http2->failure());
        error.fate = http2->fate();
        error.silence = http2->silence();
        error.tlsCause = http2->tlsCause();
        if (reply.error() == QNetworkReply::ProxyAuthenticationRequiredError)
            error.httpStatus = proxyLoginStatus;
        return error;
    }
    std::tie(error.kind, error.fate) = classify(reply);
    if (reply.error() == QNetworkReply::ProxyAuthenticationRequiredError) {
        error.httpStatus = proxyLoginStatus;
        return error; // no server has answered
    }
    if (reply.property(NetworkAccess::ConnectionsLostProperty).toBool())
        error.detail = QStringLiteral("the server closed every connection at once");
    if (reply.property(PinnedConnection::withheldProperty).toBool())
        error.detail = QStringLiteral("not sent, because its connection was closed");
    if (error.kind == ErrorKind::Tls) {
        error.tlsCause = tlsCauseOf(reply);
        if (const QString errors = reply.property(CertificateErrorsProperty).toString(); !errors.isEmpty())
            error.detail = errors;
    } else if (error.kind == ErrorKind::Network && error.httpStatus == 0) {
        error.tlsCause = lateRefusalOf(reply);
        if (error.tlsCause != TlsCause::None)
            error.kind = ErrorKind::Tls;
    }
    if (error.httpStatus != 0) {
        error.fate = RequestFate::Answered;
        if (error.kind == ErrorKind::Network)
            error.kind = ErrorKind::Protocol;
    }
    return error;
}

} // namespace etcdscope
