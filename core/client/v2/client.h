// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/async/firstanswer.h"
#include "core/client/net/callorigin.h"
#include "core/client/net/clusteridentity.h"
#include "core/client/net/endpoints/endpointset.h"
#include "core/client/net/redirects.h"

#include <QByteArray>
#include <QList>
#include <QObject>
#include <QPointer>
#include <QUrl>

#include <functional>
#include <memory>

namespace etcdscope {

class CallPermit;
class NetworkAccess;
class PinnedConnection;
class WriteTurn;

namespace v2 {

/// What the headers of every answer of the v2 API say about the cluster. 0 = the header is missing.
struct Headers
{
    quint64 clusterId = 0; ///< X-Etcd-Cluster-Id
    qint64 etcdIndex = 0;  ///< X-Etcd-Index; for a long poll, the index when the poll began
    qint64 raftTerm = 0;   ///< X-Raft-Term
    QByteArray date = {};  ///< Date, unparsed (RFC 9110, 5.6.7); for a long poll, when it began
};

struct Request
{
    enum class Verb { Get, Put, Post, Delete };
    enum class Body {
        None,
        Form, ///< application/x-www-form-urlencoded
        Json, ///< application/json
    };

    Verb verb = Verb::Get;
    QByteArray path;            ///< percent-encoded, without the version prefix: "/keys/a%20b", "/members"
    bool isBelowVersion = true; ///< false for paths without a version prefix, such as /version and /health
    QByteArray query = {};      ///< percent-encoded, without '?'
    QByteArray body = {};
    Body bodyKind = Body::None;
    QByteArray key = {};      ///< raw bytes, for the log
    int deadline = 10'000;    ///< milliseconds for all attempts together; 0 = none. Polls ignore it
    bool wantAbsence = false; ///< a missing key is an answer with status 404, not an error
    QUrl endpoint = {};       ///< ask only this endpoint; empty = the client chooses
    int alsoAnswer = 0;       ///< an HTTP status that is not an error for this request
    bool isAutomatic = false; ///< as CallInfo::isAutomatic
    std::shared_ptr<const CallPermit> permit = {}; ///< as CallInfo::permit
    CallOrigin origin = CallOrigin::Unrequested;   ///< only for reads: a store writes only for the user
    bool isMonotonic = false;                      ///< see Consistency::Monotonic
    std::shared_ptr<PinnedConnection> pinned = {}; ///< as CallInfo::pinned; then no redirect is followed

    [[nodiscard]] bool isQuorumRead() const { return query.contains("quorum=true"); }
};

struct Response
{
    int status = 0; ///< HTTP status: 2xx, Request::alsoAnswer, or 404 with Request::wantAbsence
    Headers headers;
    QByteArray body;
    QUrl endpoint; ///< the endpoint that answered
};

/// How a client sends its requests. Each request keeps a copy of the Route it was sent with.
struct Route
{
    EndpointSet endpoints = {};
    QByteArray basePath = {};
    QByteArray versionPrefix = QByteArrayLiteral("/v2");
    QByteArray authorization = {}; ///< contents of the header; empty = none
    Redirects redirects = Redirects::SameEndpoints;
};

/// A long poll: a request that the server answers only when something happens. The caller owns the poll, and
/// destroying it cancels the request.
class Poll : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Poll)

public:
    explicit Poll(QObject *parent = nullptr)
        : QObject(parent)
    {
    }

    /// Whether any part of the answer's body was received, even if the rest never came.
    [[nodiscard]] virtual bool hasBody() const { return false; }

signals:
    /// The server accepted the poll. Emitted at most once, before finished().
    void opened(const etcdscope::v2::Headers &headers);
    /// Emitted once. The body is empty when the poll ended without an event: the server or something on the
    /// way closed it.
    void finished(const etcdscope::Result<etcdscope::v2::Response> &response);
};

/// Sends HTTP requests to the members of one cluster. It uses one endpoint as long as that endpoint answers.
/// When it fails, the others are asked in turn, see askInTurn(), and requests wait for the first that
/// answers. A read that failed is repeated at the next endpoint. A write is repeated only when it was
/// certainly not sent (RequestFate::NotSent). Errors of etcd, whatever their HTTP status, have a kind, a
/// serverMessage (etcd's message and cause) and a v2Code.
class Client final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Client)

public:
    /// `network` is for normal calls. `pollNetwork` is for long polls, which would otherwise use up the
    /// connections of `network`. Both are borrowed and must outlive the client.
    Client(NetworkAccess &network, NetworkAccess &pollNetwork, EndpointSet endpoints,
           QObject *parent = nullptr);
    ~Client() override;

    /// Sets a path that is put before every path, also before /version and /health. Example: "/etcd". Empty =
    /// none.
    void setBasePath(const QByteArray &path) { m_route.basePath = path; }
    /// Replaces "/v2" in all paths (as python-etcd's version_prefix does).
    void setVersionPrefix(const QByteArray &prefix) { m_route.versionPrefix = prefix; }
    /// Sets the user for HTTP basic authentication, which is sent with every request. No user = no
    /// authentication. The password is kept only in memory.
    void setCredentials(const QString &user, const QString &password);
    void setRedirects(Redirects redirects) { m_route.redirects = redirects; }
    /// From now on, an endpoint of another cluster counts as failed. `identity` is borrowed.
    void setIdentity(ClusterIdentity *identity) { m_identity = identity; }
    /// See ClusterIdentity::verify(). Requests with an endpoint of their own are not verified otherwise.
    [[nodiscard]] bool verify(const QUrl &endpoint, quint64 clusterId);

    [[nodiscard]] QUrl endpoint() const { return m_route.endpoints.current(); }
    [[nodiscard]] const EndpointSet &endpoints() const { return m_route.endpoints; }
    /// Returns false when the endpoint is known already.
    bool addEndpoint(const QUrl &url) { return m_route.endpoints.add(url); }
    /// Tells the client that the endpoint in use may have stopped answering. The next request goes to the
    /// first endpoint that answers.
    void doubtEndpoint() { m_isInDoubt = true; }

    /// Whether the user has chosen quorum reads, see Consistency::Monotonic. The default is false.
    void setQuorumReads(bool isChosen) { m_hasQuorumReads = isChosen; }
    [[nodiscard]] bool hasQuorumReads() const { return m_hasQuorumReads; }
    /// Each write and quorum read first waits for the call that `prepare` returns, unless that is inactive.
    /// The owner uses this to bring the CallPolicy up to date.
    void setPreparation(std::function<Call<void>()> prepare) { m_prepare = std::move(prepare); }
    /// Tells the client of an index that the user has seen, for example in an event. The indexes of another
    /// cluster start anew.
    void noteIndex(quint64 clusterId, qint64 index);

    /// Calls CallPolicy::permit() of the policy that these calls are subject to.
    [[nodiscard]] std::shared_ptr<CallPermit> permit() const;

    [[nodiscard]] Call<Response> send(const Request &request);
    /// Sends a GET without a deadline. There is no failover: the poll ends with an error, and the next one
    /// goes to another endpoint.
    [[nodiscard]] std::unique_ptr<Poll> poll(const Request &request);

signals:
    /// New calls go to another endpoint.
    void endpointChanged();
    /// Ends choose(). Without an error, some endpoint answers and is in use now. When none answered, this is
    /// the error of the first endpoint that was asked.
    void chosen(const std::optional<etcdscope::Error> &error);

private:
    friend class Delivery;
    friend class Exchange;
    friend class LongPoll;

    /// Notes that `endpoint` works.
    void noteAnswer(const QUrl &endpoint, const Headers &headers);
    /// Notes that an exchange with `endpoint` failed. Another endpoint is chosen if that may help. Returns
    /// the error as the caller has to see it, for instance PermissionDenied when the login is known to be
    /// right.
    [[nodiscard]] Error noteFailure(const QUrl &endpoint, Error error);
    /// It is not known yet whether the endpoint in use answers. Requests wait for chosen().
    [[nodiscard]] bool isInDoubt() const { return m_isInDoubt && m_route.endpoints.size() > 1; }
    /// Looks for an endpoint that answers, see askInTurn().
    void choose();
    [[nodiscard]] Call<bool> isServing(const QUrl &endpoint);
    /// Asks for a connection for a write to `endpoint`; for `ready`, see WriteTurn::Callbacks. Returns null
    /// if no cluster ID is known, so that any connection will do.
    [[nodiscard]] std::unique_ptr<WriteTurn>
    takeTurn(const QUrl &endpoint, const Request &write,
             std::function<void(const std::optional<Error> &)> ready);
    /// See WriteConnections::lend(). Null unless the answer to `read` will show the ID of the cluster in use.
    [[nodiscard]] std::shared_ptr<PinnedConnection> borrowConnection(const QUrl &endpoint,
                                                                     const Request &read);
    /// For a borrowed connection whose answer has shown the cluster's ID.
    void returnConnection(const QUrl &endpoint, const std::shared_ptr<PinnedConnection> &connection);
    /// Sends `read`, and fails unless the answer is from the session's cluster.
    [[nodiscard]] Call<void> confirm(const Request &read);

    NetworkAccess &m_calls;
    NetworkAccess &m_polls;
    Route m_route;
    QPointer<ClusterIdentity> m_identity;
    std::function<Call<void>()> m_prepare;
    Call<FirstAnswer<bool>> m_choice;
    qint64 m_newestIndex = 0;     // that this client has written or read
    quint64 m_indexedCluster = 0; // that m_newestIndex belongs to
    bool m_hasQuorumReads = false;
    bool m_isInDoubt = false;
    bool m_wasLetIn = false; // the server has taken the present login
};

} // namespace v2
} // namespace etcdscope
