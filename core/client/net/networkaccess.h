// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/linkspeed.h"
#include "core/client/net/callpolicy.h"
#include "core/client/net/connectiontiming.h"
#include "core/client/net/operation.h"
#include "core/client/net/tls/tlsidentity.h"

#include <QHash>
#include <QNetworkAccessManager>
#include <QNetworkProxy>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class Http2Session;
class LinkMeter;
class OperationTap;

/// All network traffic of a session goes through its NetworkAccess. A request whose Content-Type is
/// `application/grpc` gets an Http2Reply from our own HTTP/2 (nghttp2). Qt's HTTP serves every other request.
/// Redirects are never followed.
class NetworkAccess final : public QNetworkAccessManager
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(NetworkAccess)

public:
    /// Dynamic property: true on a reply that the CallPolicy refused. Tells such a reply from a server's 403.
    static constexpr const char *RefusedProperty = "etcdscope.refused";

    /// Dynamic property: true on a reply of Qt's HTTP that ended because CallInfo::deadline passed. Its
    /// error() is OperationCanceledError. An Http2Reply has TimeoutError and Failure::DeadlineExceeded
    /// instead.
    static constexpr const char *DeadlineProperty = "etcdscope.deadlineExceeded";

    /// Dynamic property: true on a reply of Qt's HTTP that was ended because several connections in a row
    /// were lost before an answer began.
    static constexpr const char *ConnectionsLostProperty = "etcdscope.connectionsLost";

    explicit NetworkAccess(QObject *parent = nullptr);
    ~NetworkAccess() override;

    /// Sets the policy that may refuse requests. It is borrowed, and must outlive this object or be reset to
    /// null. A refused request is not sent. Its reply ends with QNetworkReply::ContentAccessDenied, the
    /// RefusedProperty, and the reason as errorString().
    void setCallPolicy(const CallPolicy *policy);
    /// Calls CallPolicy::permit(); null without a policy.
    [[nodiscard]] std::shared_ptr<CallPermit> permit() const;

    /// Dynamic property: a TlsCause as int, on a reply of Qt's HTTP whose server certificate was not
    /// accepted.
    static constexpr const char *TlsCauseProperty = "etcdscope.tlsCause";

    /// Sets the identity for all new connections, by HTTP/2 and by Qt's HTTP. ALPN is added here.
    void setTlsIdentity(const TlsIdentity &identity);

    /// Sets the connection's own proxy; see proxyInUse(). Requests to Unix sockets go through `gate`, if
    /// there is one. It hides Qt's function, which would pass over proxyFor().
    void setProxy(const QNetworkProxy &chosen, const std::optional<QNetworkProxy> &gate = {});
    /// The proxy that a request to `url` takes, or NoProxy.
    [[nodiscard]] QNetworkProxy proxyFor(const QUrl &url) const;

    /// Sets the timeouts of new connections.
    void setConnectionTiming(const ConnectionTiming &timing);

    /// The path to the origin of `url`, as measured so far.
    [[nodiscard]] LinkSpeed linkSpeed(const QUrl &url) const;
    /// Whether bulk data is passing to or from any origin.
    [[nodiscard]] bool isBusy() const;

    /// Whether channels may ask for compression on a slow link. The default is true.
    void setAllowsCompression(bool allows) { m_allowsCompression = allows; }
    [[nodiscard]] bool allowsCompression() const { return m_allowsCompression; }

    /// Closes the HTTP/2 connections to all origins, and the idle connections of Qt's HTTP; those of all
    /// lanes too.
    void dropConnections();
    /// Closes the usual HTTP/2 connection to this origin, unless it has received bytes in the last second.
    void dropSilentConnection(const QUrl &url);

    /// Returns the NetworkAccess to use for a long request, such as a long poll, over Qt's HTTP. Qt opens at
    /// most six connections to a host, and further requests wait unsent. Returns this object while it has
    /// room, otherwise another one that it owns. Ask again before each such request. A lane has the policy,
    /// identity, proxy and timing of this object, and its operations are reported by this object's signals.
    [[nodiscard]] NetworkAccess &lane();

    /// Returns a lane without connections, for a request that needs a new one. It gets no later settings.
    [[nodiscard]] std::unique_ptr<NetworkAccess> newLane();

    /// Adds to the log what only the reader of an answer knows: its revision and an error in its body. Call
    /// it no later than in a slot of QNetworkReply::finished.
    static void annotate(QNetworkReply *reply, qint64 revision, const std::optional<Error> &error);

signals:
    /// Emitted when a request leaves. operationFinished() follows once, with the same id, when the request
    /// has ended.
    void operationStarted(const etcdscope::Operation &operation);
    void operationFinished(const etcdscope::Operation &operation);

protected:
    QNetworkReply *createRequest(Operation operation, const QNetworkRequest &request,
                                 QIODevice *outgoingData) override;

private:
    QNetworkReply *openStream(const QNetworkRequest &request, QIODevice *outgoingData);
    QNetworkReply *viaQt(Operation operation, QNetworkRequest request, QIODevice *outgoingData,
                         const CallInfo &call);
    /// Empty for an address without TLS.
    [[nodiscard]] std::optional<TlsIdentity> tlsFor(const QUrl &url);
    Http2Session *sessionFor(const QUrl &url, ConnectionKind kind);
    Http2Session *newSession(const QUrl &url, ConnectionKind kind);
    [[nodiscard]] std::shared_ptr<LinkMeter> meterFor(const QUrl &url);
    [[nodiscard]] bool hasRoom() const;

    const CallPolicy *m_policy = nullptr;
    std::optional<TlsIdentity> m_tls; // empty until it is needed; see prepareTls()
    QNetworkProxy m_chosenProxy;
    std::optional<QNetworkProxy> m_socketGate;
    ConnectionTiming m_timing;
    std::unique_ptr<OperationTap> m_tap;
    QHash<QByteArray, Http2Session *> m_sessions; // by origin; only sessions that still take requests
    QHash<QByteArray, std::shared_ptr<LinkMeter>> m_meters; // by origin
    std::vector<std::unique_ptr<NetworkAccess>> m_lanes;
    bool m_allowsCompression = true;
};

} // namespace etcdscope
