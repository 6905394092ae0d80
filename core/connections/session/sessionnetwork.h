// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/client/net/networkaccess.h"

#include <QByteArray>
#include <QNetworkProxy>

#include <memory>
#include <optional>

namespace etcdscope {

class CallPolicy;
class SocketGate;
class Tunnel;
struct ProxySettings;
struct SessionSettings;

/// Converts the settings to a proxy of Qt. QNetworkProxy::DefaultProxy stands for the system's settings.
[[nodiscard]] QNetworkProxy networkProxy(const ProxySettings &settings, const QString &password);

/// Makes the tunnel of these settings, which must have one. It is not started yet.
[[nodiscard]] std::unique_ptr<Tunnel> makeTunnel(const SessionSettings &settings);

/// The two networks of a session: one for calls, and one for the long polls of v2, each of which occupies a
/// connection.
class SessionNetwork final
{
public:
    /// `policy` is borrowed and must outlive this object.
    explicit SessionNetwork(CallPolicy &policy);
    ~SessionNetwork();

    [[nodiscard]] NetworkAccess &calls() { return m_calls; }
    [[nodiscard]] NetworkAccess &polls() { return m_polls; }

    /// Sends all connections through this proxy from now on, whatever the settings say.
    void confineTo(const QNetworkProxy &proxy);
    /// The certificate files that the tunnel has read, for the next prepare().
    void setRemoteFiles(const RemoteFileContents &files) { m_remoteFiles = files; }
    /// Sets proxy, timeouts and certificates. Certificate files are read each time, because they may have
    /// been replaced. If they cannot be read, the old contents stay in use, and the returned error says why.
    /// It is an error too when every endpoint is a socket that cannot be opened.
    [[nodiscard]] std::optional<Error> prepare(const SessionSettings &settings);
    /// The common name of the client certificate, which may be a user of the cluster.
    [[nodiscard]] const QByteArray &certificateName() const { return m_certificateName; }
    [[nodiscard]] TlsFileForms fileForms() const { return m_fileForms; }

    /// Closes all connections. Calls under way end with an error, and the next calls make new connections.
    void dropConnections();
    /// Ends the streams that keep writing, as if the policy had refused them.
    /// A stream that `policy` still lets pass goes on.
    void endWritingStreams(const CallPolicy &policy);

private:
    [[nodiscard]] std::optional<Error> loadCertificates(const SessionSettings &settings);

    std::unique_ptr<SocketGate> m_sockets; // null unless an endpoint is a socket
    NetworkAccess m_calls;
    NetworkAccess m_polls;
    QByteArray m_certificateName;
    TlsFileForms m_fileForms;
    RemoteFileContents m_remoteFiles;
    bool m_isConfined = false;
};

} // namespace etcdscope
