// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/client/tunnel/tunnelfailure.h"
#include "core/connections/session/proxyroute.h"
#include "core/connections/session/session.h"

#include <QDateTime>
#include <QElapsedTimer>
#include <QHostAddress>
#include <QList>
#include <QObject>
#include <QPointer>
#include <QSslCertificate>
#include <QTimer>
#include <QUrl>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class EndpointTest;
struct TlsIdentity;

/// Tests a connection stage by stage, and finds out why it fails. Endpoints are tested in parallel, with
/// connections of their own, so an open session is not disturbed. The test changes nothing in the cluster. It
/// can be used once. SessionSettings::olderEndpoints are tested last, and only for the v2 API, when no other
/// endpoint works. Otherwise all of their stages are Skipped.
class ConnectionTest final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ConnectionTest)

public:
    enum class Stage {
        Tunnel,         ///< starting ssh or kubectl, once for all endpoints; skipped without a tunnel
        Name,           ///< finding the host's address
        Tcp,            ///< connecting to the host, or to the proxy if there is one
        Tls,            ///< the handshake; skipped for http
        Http,           ///< speaking gRPC over HTTP/2, the JSON gateway's HTTP, or the v2 API
        Version,        ///< reading /version
        Authentication, ///< logging in with user and password, or with a certificate
        Read,           ///< reading one key of the prefix
        Watch,          ///< whether changes arrive by themselves; never Failed
    };
    Q_ENUM(Stage)
    static constexpr int stageCount = 9;

    enum class State {
        Waiting,
        Running,
        Passed,
        Warned, ///< passed, but the user should know something: see StageResult::cause
        Failed, ///< later stages are Skipped
        Skipped,
    };
    Q_ENUM(State)

    /// Why a stage failed or has a warning. For each cause, ui has a sentence and a remedy.
    enum class Cause {
        None,
        Other, ///< none of the others; see the error

        // Settings. Reported before anything is sent, see settingsError(). Error::tlsCause and detail say
        // more.
        BadTlsFile,

        // Tunnel
        TunnelFailed, ///< StageResult::tunnel says why

        // Name
        HostNotFound,

        // Tcp
        ConnectionRefused,
        Unreachable,      ///< no route, or the network is down
        NoAnswer,         ///< no answer within the time limit; possible in all later stages too
        ConnectionClosed, ///< by the peer, without a reason; possible in all later stages too
        ProxyFailed,
        NoSocket, ///< a Unix socket is missing, or closed to this user; the error says which

        // Tls
        PlainServer, ///< an https endpoint, but the port speaks plain HTTP: http may be right
        TlsFailed,   ///< any other TLS error; StageResult::tlsCause() says which
        // Http
        TlsServer,   ///< an http endpoint, but the port speaks TLS: https may be right
        PeerPort,    ///< etcd's port for other members (often 2380)
        MetricsPort, ///< an etcd port that does not serve clients
        NotEtcd,     ///< an HTTP server that is not etcd
        Redirected,  ///< the server redirects to a place where requests may not go
        NotHttp,     ///< the server does not speak HTTP
        NoGrpc,      ///< gRPC is required, but only HTTP/1.1 passes: the gateway may work
        NoGateway,   ///< the gateway is required, but there is none
        NoV2,        ///< the v2 API is required, but this etcd does not serve it

        // Version
        VersionUnknown, ///< warning: there is no /version; everything else may work
        GrpcPort, ///< only gRPC: v2, gateway and /version are at another port; Failed if they are required

        // Authentication
        WrongPassword,            ///< or the user does not exist; etcd does not say which
        TokenRefused,             ///< a given token is wrong or has expired
        AuthenticationDisabled,   ///< warning: the cluster needs no login, but a user and password are set
        LoginRequired,            ///< there is neither a user nor a certificate that names one
        CertificateIsNoUser,      ///< the cluster needs a login, and the certificate's name gives no access
        CommonNameThroughGateway, ///< users named by certificates work only over gRPC
        RefusedByV2, ///< wrong user or password, or no permission to read the keys; v2 does not say which

        // Read
        PermissionDenied, ///< a warning if no prefix is set: the user may still see some of the keys
        NoLeader,         ///< the cluster has no quorum
        Learner,          ///< the member serves no keys until it is promoted
        Overloaded,       ///< unavailable for another reason

        // Watch
        ChangesHeldBack, ///< warning: reads work, but no messages of a watch arrive
    };
    Q_ENUM(Cause)

    struct StageResult
    {
        State state = State::Waiting;
        qint64 microseconds = 0; ///< for this stage alone; 0 if it did not run
        Cause cause = Cause::None;
        std::optional<Error> error;           ///< set when Failed, may be set when Warned
        std::optional<TunnelFailure> tunnel;  ///< set with Cause::TunnelFailed
        std::optional<ProxyRoute> proxy = {}; ///< may be set with Cause::ProxyFailed

        /// None unless the cause is TlsFailed.
        [[nodiscard]] TlsCause tlsCause() const
        {
            return cause == Cause::TlsFailed && error ? error->tlsCause : TlsCause::None;
        }
    };

    struct EndpointResult
    {
        QUrl endpoint;
        bool isOlder = false;            ///< one of SessionSettings::olderEndpoints
        std::vector<StageResult> stages; ///< one for each Stage, in the same order
        QList<QHostAddress> addresses;
        QList<QSslCertificate> chain;    ///< as the server sent it, its own first; also when Tls failed
        QString tlsProtocol;             ///< "TLS 1.3"
        QString transport;               ///< "gRPC", "JSON gateway", or "HTTP" if only v2 was found or wanted
        bool servesV2 = false;           ///< the v2 API answers, and was wanted
        bool asksForCertificate = false; ///< the server wants one, and none is set; also when Tls failed
        QByteArray serverVersion;

        [[nodiscard]] const StageResult &stage(Stage stage) const { return stages[size_t(stage)]; }
        /// Whether all stages that matter have Passed or Warned.
        [[nodiscard]] bool works() const;
        [[nodiscard]] std::optional<Stage> failedStage() const;
        [[nodiscard]] bool isDone() const;
    };

    explicit ConnectionTest(SessionSettings settings, QObject *parent = nullptr);
    /// Cancels the test.
    ~ConnectionTest() override;

    /// Lets the ssh of the tunnel ask questions. Call this before start().
    void setSshAnswerer(std::shared_ptr<SshAnswerer> answerer) { m_answerer = std::move(answerer); }
    /// Goes through this tunnel, which must be Up, instead of starting another. Call this before start().
    void useTunnel(const Tunnel &running);
    void start();
    /// Stops the test at once. Running stages become Skipped. finished() is emitted from the event loop.
    void cancel();

    [[nodiscard]] bool isRunning() const { return m_running; }
    /// One result for each endpoint, in the order of the settings, with the older endpoints last. Available
    /// before start().
    [[nodiscard]] const std::vector<EndpointResult> &results() const { return m_results; }
    /// Why a TLS file cannot be used (Cause::BadTlsFile). Then no endpoint is tested.
    [[nodiscard]] const std::optional<Error> &settingsError() const { return m_settingsError; }
    /// Returns the results that decide whether the connection works. These are those of the normal endpoints,
    /// or, if none of them works, those of the older endpoints that do.
    [[nodiscard]] std::vector<const EndpointResult *> deciding() const;
    /// An index into results(); -1 = none. It considers only deciding(), and is final after finished().
    [[nodiscard]] int firstFailing() const;

signals:
    /// results() has changed.
    void changed();
    /// Emitted once after start().
    void finished();

private:
    /// False, with settingsError(), if a file cannot be used.
    [[nodiscard]] bool loadIdentity(const RemoteFileContents &remote);
    void startTunnel();
    void goThrough(const Tunnel &tunnel);
    void followTunnel();
    void blameTunnel(EndpointResult &result) const;
    void startTests(bool older);
    void goOnWithOlder();
    void takeResults();
    void report();

    SessionSettings m_settings;
    std::vector<EndpointResult> m_results;
    std::unique_ptr<TlsIdentity> m_identity;
    std::unique_ptr<Tunnel> m_tunnel; // only while running
    QPointer<const Tunnel> m_borrowedTunnel;
    std::shared_ptr<SshAnswerer> m_answerer;
    QElapsedTimer m_tunnelClock;
    std::optional<TunnelFailure> m_tunnelFailure;
    std::vector<std::unique_ptr<EndpointTest>> m_tests; // only while running; they borrow settings and
                                                        // identity
    QTimer m_report;
    std::optional<Error> m_settingsError;
    bool m_running = false;
};

} // namespace etcdscope
