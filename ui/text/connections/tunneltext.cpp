// SPDX-License-Identifier: Apache-2.0
#include "ui/text/connections/tunneltext.h"

#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/tunnel/remotefilereader.h"
#include "core/client/tunnel/tunnel.h"
#include "core/connections/session/proxyroute.h"
#include "core/connections/session/session.h"
#include "ui/text/errortext.h"

#include <QCoreApplication>

namespace etcdscope {

namespace {

struct TunnelText
{
    Q_DECLARE_TR_FUNCTIONS(TunnelText)

public:
    /// The sentence and the remedy.
    static std::pair<QString, QString> of(const TunnelFailure &failure);
};

std::pair<QString, QString> TunnelText::of(const TunnelFailure &failure)
{
    using enum TunnelFailure::Cause;
    const bool isSsh = failure.kind == TunnelSettings::Kind::Ssh;
    const QLatin1String program(isSsh ? "ssh" : "kubectl");
    switch (failure.cause) {
    case Ended:
        break;
    case BadSettings:
        return {tr("The settings of the tunnel are not valid."), tr("Edit the connection under Security.")};
    case ProgramMissing:
        return {tr("The program %1 was not found.").arg(program),
                tr("Install it, or add its folder to PATH.")};
    case HostNotFound:
        return {isSsh ? tr("The name of the SSH server was not found.")
                      : tr("The name of the Kubernetes API server was not found."),
                tr("Check the spelling, and check that your network or VPN is connected.")};
    case Unreachable:
        return {isSsh ? tr("The SSH server cannot be reached.")
                      : tr("The Kubernetes API server cannot be reached."),
                tr("Check its address, and the network or VPN.")};
    case NoAnswer:
        return {tr("%1 timed out.", "a program").arg(program),
                isSsh ? tr("Check the network and any firewall, or raise the timeout.")
                      : tr("Check the network. kubectl also waits if a service has no running pod.")};
    case UnknownHostKey:
        return {tr("The host key of the SSH server or of a jump host is not known yet."),
                tr("Connect once with ssh in a terminal, and check the fingerprint there.")};
    case ChangedHostKey:
        return {
            tr("The host key of the SSH server or of a jump host has changed. An attacker may be listening."),
            tr("Ask the server's administrator before you remove the old key from known_hosts.")};
    case LoginRefused:
        if (isSsh)
            return {tr("The SSH server refused the login."), tr("Check the user, and the password or key.")};
        return {tr("Kubernetes refused the login."), tr("Sign in again with kubectl in a terminal.")};
    case Cancelled:
        return {tr("The SSH login was canceled."), {}};
    case NeedsAnswer:
        return {tr("ssh needs an answer from you."), tr("Try again to see its question.")};
    case AsksEachTime:
        return {tr("ssh logs in for each connection, and would need an answer from you each time."),
                tr("Use a key in ssh-agent, or check \"Log in only once\" under Security.")};
    case ForwardRefused:
        if (isSsh)
            return {tr("The SSH server does not allow forwarding to this address."),
                    tr("Ask its administrator about AllowTcpForwarding and PermitOpen.")};
        return {tr("Kubernetes does not allow this for your user."),
                tr("A tunnel needs permission to get pods and to create pods/portforward.")};
    case FarHostNotFound:
        return {tr("The SSH server cannot resolve the endpoint's host."),
                tr("Enter the endpoints as the SSH server sees them.")};
    case NoContext:
        return {tr("kubectl does not know this context."), tr("Choose another context under Security.")};
    case NoTarget:
        return {tr("This pod or service does not exist, or is not running."),
                tr("Check the namespace and the name under Security, and the state of the pod.")};
    case NoPort:
        return {tr("The pod or service does not answer on this port."),
                tr("Check the port of the endpoint.")};
    case ForwardBroken:
        return {tr("Kubernetes could not forward the connection to the pod."),
                tr("If this happens again, check the pod and its node.")};
    case NotForwarded:
        return {tr("kubectl forwards only the first endpoint."), tr("Remove the other endpoints.")};
    case FileMissing:
        return {tr("A certificate or key file does not exist on the SSH server."),
                tr("Check its path under Security.")};
    case FileDenied:
        return {tr("Your user may not read a certificate or key file on the SSH server."),
                tr("Check \"Read them with sudo\" under Security, or log in as another user.")};
    case FileTooLarge:
        static_assert(RemoteFileReader::maxFileSize == 1 << 20);
        return {tr("A certificate or key file on the SSH server is larger than 1 MiB."),
                tr("Check its path under Security.")};
    case FileUnreadable:
        return {tr("A certificate or key file on the SSH server cannot be read."),
                tr("Check its path under Security.")};
    case SudoRefused:
        return {tr("sudo did not read a certificate or key file on the SSH server."),
                tr("sudo must allow cat without a password. Otherwise copy the files to this computer.")};
    case NoShell:
        return {tr("The SSH server does not run commands for your user, so its files cannot be read."),
                tr("Copy the certificate files to this computer, or log in as another user.")};
    }
    return {tr("%1 exited.", "a program").arg(program), {}};
}

} // namespace

QString addressVia(const QString &address, const TunnelSettings &tunnel)
{
    return tunnel.isSet() ? TunnelText::tr("%1 via %2", "an endpoint, a tunnel").arg(address, tunnel.farEnd())
                          : address;
}

QString endpointVia(const Session &session)
{
    return addressVia(endpointText(session.endpointInUse()), session.settings().tunnel);
}

QString proxySentence(const ProxyRoute &route)
{
    switch (route.source) {
    case ProxyRoute::Source::Connection:
        return TunnelText::tr("The connection is set to use the proxy %1.").arg(route.address);
    case ProxyRoute::Source::Preferences:
        return TunnelText::tr("The preferences send this connection through the proxy %1.")
            .arg(route.address);
    case ProxyRoute::Source::Environment:
        return TunnelText::tr("The environment variable %1 sends this connection through the proxy %2.")
            .arg(route.variable, route.address);
    case ProxyRoute::Source::System:
        break;
    }
    return TunnelText::tr("The system settings send this connection through the proxy %1.")
        .arg(route.address);
}

QString unusedProxySentence(const QUrl &proxy)
{
    return TunnelText::tr(
               "The proxy %1 was not used, because without TLS it could read passwords and values.")
        .arg(proxy.adjusted(QUrl::RemoveUserInfo).authority());
}

QString tunnelSentence(const TunnelFailure &failure)
{
    return TunnelText::of(failure).first;
}

QString tunnelRemedy(const TunnelFailure &failure)
{
    return TunnelText::of(failure).second;
}

QString tunnelText(const TunnelFailure &failure)
{
    const auto [sentence, remedy] = TunnelText::of(failure);
    return QString(withRawError(sentence, failure.words) + u' ' + remedy).trimmed();
}

const TunnelFailure *tunnelFailure(const Session &session)
{
    const Tunnel *const tunnel = session.tunnel();
    return tunnel && tunnel->failure() ? &*tunnel->failure() : nullptr;
}

QString connectingFailureText(const Session &session)
{
    if (const TunnelFailure *failure = tunnelFailure(session))
        return tunnelText(*failure);
    return session.lastError() ? errorText(*session.lastError()) : QString();
}

} // namespace etcdscope
