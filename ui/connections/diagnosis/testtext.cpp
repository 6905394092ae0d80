// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/diagnosis/testtext.h"

#include "core/client/net/tls/tlstrust.h"
#include "core/client/net/transporterror.h"
#include "ui/connections/tlstext.h"
#include "ui/text/connections/tunneltext.h"
#include "ui/text/errortext.h"

#include <QCoreApplication>
#include <QStringList>

namespace etcdscope {

using Cause = ConnectionTest::Cause;
using TestStage = ConnectionTest::Stage;
using State = ConnectionTest::State;

namespace {

struct TestText
{
    Q_DECLARE_TR_FUNCTIONS(ConnectionTest)

public:
    static QString cause(Cause cause);
    static QString remedy(Cause cause);
};

QString TestText::cause(Cause cause)
{
    switch (cause) {
    case Cause::HostNotFound:
        return tr("This host name was not found.");
    case Cause::ConnectionRefused:
        return tr("Nothing is listening on this port.");
    case Cause::NoSocket:
        return tr("The socket cannot be opened.");
    case Cause::Unreachable:
        return tr("This address cannot be reached.");
    case Cause::NoAnswer:
        return tr("The server did not respond in time.");
    case Cause::ConnectionClosed:
        return tr("The server closed the connection without a response.");
    case Cause::ProxyFailed:
        return tr("The endpoint was not reached through the proxy.");
    case Cause::PeerPort:
        return tr("This is the peer port of an etcd member.");
    case Cause::MetricsPort:
        return tr("This is etcd, but not its client port.");
    case Cause::NotEtcd:
        return tr("This server is not etcd.");
    case Cause::NotHttp:
        return tr("This server does not use HTTP.");
    case Cause::NoGrpc:
        return tr("gRPC needs HTTP/2, but only HTTP/1.1 is available.");
    case Cause::NoGateway:
        return tr("There is no JSON gateway.");
    case Cause::NoV2:
        return tr("The v2 API is not enabled on this server.");
    case Cause::RefusedByV2:
        return tr("The cluster rejects this user. Either the password is wrong, or the user may not read "
                  "these keys.");
    case Cause::VersionUnknown:
        return tr("The server does not report its version.");
    case Cause::GrpcPort:
        return tr("This port only accepts gRPC.");
    case Cause::ChangesHeldBack:
        return tr("Reads work, but watch events do not arrive.");
    case Cause::WrongPassword:
        return tr("The user name or password is wrong.");
    case Cause::TokenRefused:
        return tr("The cluster rejects the token. It is wrong or has expired.");
    case Cause::AuthenticationDisabled:
        return tr("Authentication is not enabled on this cluster. The user is ignored.");
    case Cause::LoginRequired:
        return tr("The cluster requires a user.");
    case Cause::CertificateIsNoUser:
        return tr("The client certificate's name is not an etcd user.");
    case Cause::CommonNameThroughGateway:
        return tr("Signing in by certificate only works over gRPC.");
    case Cause::PermissionDenied:
        return tr("This user may not read these keys.");
    case Cause::NoLeader:
        return tr("The cluster has no leader: too few members are running.");
    case Cause::Learner:
        return tr("This member is a learner. It serves no keys until it is promoted.");
    case Cause::Overloaded:
        return tr("The cluster is not ready.");
    case Cause::BadTlsFile:
        return tr("A TLS file cannot be used.");
    case Cause::PlainServer:
        return tr("This port uses plain HTTP, not TLS.");
    case Cause::TlsFailed:
        return tr("The TLS connection failed.");
    case Cause::TlsServer:
        return tr("This port uses TLS, not plain HTTP.");
    default:
        return {};
    }
}

QString TestText::remedy(Cause cause)
{
    switch (cause) {
    case Cause::HostNotFound:
        return tr("Check the spelling, and check that your network or VPN is connected.");
    case Cause::ConnectionRefused:
        return tr("Check the port, and check that the member is running.");
    case Cause::NoSocket:
        return tr("Check the path and your permissions, and check that the member is running.");
    case Cause::Unreachable:
        return tr("Check the network or VPN.");
    case Cause::NoAnswer:
        return tr("Check the address, the network and any firewall, or raise the timeout.");
    case Cause::ConnectionClosed:
        return tr("Try https://, or check the server's log.");
    case Cause::ProxyFailed:
        return tr("Check the proxy and the endpoint, or turn the proxy off for this connection.");
    case Cause::PeerPort:
    case Cause::MetricsPort:
        return tr("Use the client port, usually 2379.");
    case Cause::NotEtcd:
    case Cause::NotHttp:
        return tr("Check the address and port.");
    case Cause::Redirected:
        return redirectRemedy();
    case Cause::NoGrpc:
        return tr("Allow HTTP/2, or choose the JSON gateway as the transport.");
    case Cause::NoGateway:
        return tr("Choose gRPC as the transport.");
    case Cause::NoV2:
        return tr("Choose the v3 API. On etcd 3.4 and 3.5 you can also start the members with --enable-v2.");
    case Cause::RefusedByV2:
        return tr("Enter the user and password again, or enter the prefixes this user may read.");
    case Cause::GrpcPort:
        return tr("For the v2 API, the JSON gateway and the version, also add the address in "
                  "--listen-client-http-urls as an endpoint.");
    case Cause::ChangesHeldBack:
        return tr("A proxy is buffering. For nginx, set “proxy_buffering off;”. Until then, keys are "
                  "reloaded every few seconds.");
    case Cause::WrongPassword:
        return tr("Enter both again. etcd does not say which one is wrong.");
    case Cause::TokenRefused:
        return tr("Get a new token, and enter it in the connection.");
    case Cause::AuthenticationDisabled:
        return tr("Remove the user, or turn on authentication in the cluster.");
    case Cause::LoginRequired:
        return tr("Enter a user and password, or use a client certificate whose common name is a user.");
    case Cause::CertificateIsNoUser:
        return tr("Sign in with a user and password, or choose the certificate of a user.");
    case Cause::CommonNameThroughGateway:
        return tr("Choose gRPC as the transport, or enter a user and password.");
    case Cause::PermissionDenied:
        return tr("Enter the prefixes this user may read, or ask for a role.");
    case Cause::NoLeader:
        return tr("Check the members. A majority must be running and connected to each other.");
    case Cause::Learner:
        return tr("Add another member's address, or promote this member.");
    case Cause::Overloaded:
        return tr("Retry in a moment.");
    case Cause::PlainServer:
        return tr("Use http:// instead of https://, or ask why the cluster is not encrypted.");
    case Cause::TlsServer:
        return tr("Use https:// instead of http://.");
    case Cause::BadTlsFile:
        return tr("Edit the connection and choose another file under Security.");
    default:
        return {};
    }
}

} // namespace

QString stageName(TestStage stage)
{
    switch (stage) {
    case TestStage::Tunnel:
        return TestText::tr("Tunnel");
    case TestStage::Name:
        return TestText::tr("Name lookup");
    case TestStage::Tcp:
        return TestText::tr("TCP connection");
    case TestStage::Tls:
        return TestText::tr("TLS");
    case TestStage::Http:
        return TestText::tr("HTTP");
    case TestStage::Version:
        return TestText::tr("Version");
    case TestStage::Authentication:
        return TestText::tr("Authentication");
    case TestStage::Read:
        return TestText::tr("Read");
    case TestStage::Watch:
        return TestText::tr("Live changes");
    }
    return {};
}

QString stateText(State state)
{
    switch (state) {
    case State::Waiting:
        return TestText::tr("waiting");
    case State::Running:
        return TestText::tr("running");
    case State::Passed:
        return TestText::tr("passed");
    case State::Warned:
        return TestText::tr("passed, with a warning");
    case State::Failed:
        return TestText::tr("failed");
    case State::Skipped:
        return TestText::tr("skipped");
    }
    return {};
}

QString findingText(const ConnectionTest::EndpointResult &result, TestStage stage)
{
    switch (stage) {
    case TestStage::Name: {
        QStringList addresses;
        for (const QHostAddress &address : result.addresses)
            addresses += address.toString();
        return addresses.mid(0, 3).join(TestText::tr(", "));
    }
    case TestStage::Tls:
        return result.tlsProtocol;
    case TestStage::Http:
        if (!result.servesV2)
            return result.transport;
        return result.transport == QLatin1String("HTTP")
                   ? TestText::tr("v2 API")
                   : TestText::tr("%1 and v2 API", "a way to speak with the v3 API").arg(result.transport);
    case TestStage::Version:
        return result.serverVersion.isEmpty()
                   ? QString()
                   : TestText::tr("etcd %1").arg(QString::fromUtf8(result.serverVersion));
    default:
        return {};
    }
}

QString causeText(const ConnectionTest::StageResult &stage)
{
    if (stage.tunnel)
        return tunnelSentence(*stage.tunnel);
    if (stage.proxy)
        return TestText::cause(stage.cause) + u' ' + proxySentence(*stage.proxy);
    if (stage.cause == Cause::CertificateIsNoUser && stage.error)
        return TestText::tr("The client certificate's name, “%1”, is not an etcd user.")
            .arg(certificateName(stage.error->detail));
    if (stage.error && isOfCommonNameOnly(*stage.error))
        return TestText::tr(
            "The server's certificate has no subject alternative name, and its common name does not count.");
    if (const QString ofTls = tlsSentence(stage.tlsCause()); !ofTls.isEmpty())
        return ofTls;
    const QString known = stage.cause == Cause::Redirected && stage.error ? errorSentence(*stage.error)
                                                                          : TestText::cause(stage.cause);
    if (!known.isEmpty())
        return known;
    if (stage.error && isForeignAnswer(*stage.error))
        return errorText(*stage.error);
    return stage.error ? errorSentence(*stage.error) : QString();
}

QString remedyText(Cause cause)
{
    return TestText::remedy(cause);
}

QString remedyText(const ConnectionTest::StageResult &stage)
{
    if (stage.error && isOfCommonNameOnly(*stage.error))
        return errorRemedy(*stage.error);
    if (stage.cause == Cause::TlsFailed)
        return tlsRemedy(stage.tlsCause());
    return stage.tunnel ? tunnelRemedy(*stage.tunnel) : remedyText(stage.cause);
}

bool canAccept(TlsCause cause)
{
    using enum TlsCause;
    return QList{Expired,    NotYetValid,  WrongName,  UnknownAuthority,
                 SelfSigned, BadSignature, WrongUsage, NotAccepted}
        .contains(cause);
}

} // namespace etcdscope
