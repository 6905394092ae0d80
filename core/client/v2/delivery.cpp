// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/delivery.h"

#include "core/base/async/foreachcall.h"

#include <QPointer>
#include <QTimer>

namespace etcdscope::v2 {

namespace {

/// What a read gives an endpoint to be connected to while there are others.
constexpr int connectTime = 3'000;
/// How long a monotonic read waits for a member that is behind. By then, a member that is cut off has noticed
/// that it has no leader.
constexpr int longestLag = 3'000;

} // namespace

Call<Response> Delivery::start(Client &client, const Request &request)
{
    auto *delivery = new Delivery(client, request);
    delivery->m_promise.onCancel([pointer = QPointer<Delivery>(delivery)] {
        if (!pointer)
            return;
        pointer->m_exchange.reset();
        pointer->m_step.cancel();
        disconnect(pointer->m_waiting);
        pointer->deleteLater();
    });
    const auto call = delivery->m_promise;
    delivery->prepare();
    return call.call();
}

Delivery::Delivery(Client &client, const Request &request)
    : QObject(&client)
    , m_client(client)
    , m_request(request)
    , m_deadline(request.deadline > 0 ? QDeadlineTimer(request.deadline)
                                      : QDeadlineTimer(QDeadlineTimer::Forever))
    , m_minIndex(request.isMonotonic ? client.m_newestIndex : 0)
{
}

Delivery::~Delivery()
{
    m_promise.abandon({.kind = ErrorKind::Network,
                       .fate = RequestFate::MaybeSent,
                       .detail = QStringLiteral("the connection was closed")});
}

void Delivery::prepare()
{
    if (m_client.m_prepare && (m_request.verb != Request::Verb::Get || m_request.isQuorumRead()))
        m_step = m_client.m_prepare();
    if (!m_step.isActive())
        return begin();
    m_step.then(
        this, [this](const Result<void> &prepared) { prepared ? begin() : end(notSent(prepared.error())); });
}

void Delivery::begin()
{
    const bool awaitsVerifying = m_request.verb != Request::Verb::Get && m_client.m_identity &&
                                 m_client.m_identity->needsVerifying(m_client.endpoint());
    if (m_request.endpoint.isEmpty() && (m_client.isInDoubt() || awaitsVerifying))
        awaitChoice();
    else
        attempt();
}

void Delivery::awaitChoice()
{
    m_waiting = connect(&m_client, &Client::chosen, this, [this](const std::optional<Error> &error) {
        disconnect(m_waiting);
        if (error)
            end(notSent(*error));
        else
            attempt();
    });
    if (!m_deadline.isForever()) {
        QTimer::singleShot(int(m_deadline.remainingTime()), this, [this] {
            if (disconnect(m_waiting))
                end(Error{.kind = ErrorKind::Timeout,
                          .detail = QStringLiteral("no endpoint answered within the time given")});
        });
    }
    m_client.choose();
}

void Delivery::attempt()
{
    ++m_attempts;
    const bool isPinned = !m_request.endpoint.isEmpty();
    const EndpointSet &endpoints = m_client.endpoints();
    m_endpoint = isPinned ? m_request.endpoint : endpoints.current();
    const bool hasOthers = !isPinned && m_attempts < endpoints.size();
    const int left = m_deadline.isForever() ? 0 : int(qMax(qint64(1), m_deadline.remainingTime()));
    m_exchange = std::make_unique<Exchange>(
        m_client.m_calls, m_client.m_route, m_endpoint, m_request, left,
        m_request.verb == Request::Verb::Get && hasOthers ? connectTime : 0, &m_client);
    connect(m_exchange.get(), &Exchange::finished, this, &Delivery::attemptFinished);
}

void Delivery::attemptFinished(const Result<Response> &response)
{
    const Headers &headers = m_exchange->headers();
    if (m_request.endpoint.isEmpty()) {
        if (!m_client.verify(m_endpoint, headers.clusterId))
            return attemptFailed(ClusterIdentity::mismatch(RequestFate::MaybeSent));
        m_client.noteIndex(headers.clusterId, headers.etcdIndex);
    }
    if (!response)
        return attemptFailed(response.error());
    m_client.noteAnswer(m_endpoint, headers);
    if (headers.etcdIndex > 0 && headers.etcdIndex < std::min(m_minIndex, m_client.m_newestIndex))
        awaitIndex(*response);
    else
        end(response);
}

/// The member lacks something that this client has seen. If it stays behind although it has a leader, the
/// cluster was restored, and its answer is the truth now.
void Delivery::awaitIndex(const Response &stale)
{
    if (!m_lag.isValid())
        m_lag.start();
    if (!m_lag.hasExpired(longestLag)) {
        const Promise<void> pause;
        QTimer::singleShot(int(20 + m_lag.elapsed() / 2), this, [pause] { pause.finish({}); });
        m_step = pause.call().then(this, [this](const Result<void> &) {
            --m_attempts;
            attempt();
        });
        return;
    }
    m_lag.invalidate();
    m_step = withoutValue(start(m_client, {.path = "/members/leader", .endpoint = m_endpoint}));
    m_step.then(this, [this, stale](const Result<void> &leader) {
        if (!leader && leader.error().mayPass()) // a proxy that blocks this path says nothing
            return attemptFailed({.kind = ErrorKind::Unavailable,
                                  .fate = RequestFate::Answered,
                                  .detail = QStringLiteral("the member is behind, and has no leader")});
        m_client.m_newestIndex = stale.headers.etcdIndex;
        end(stale);
    });
}

void Delivery::attemptFailed(const Error &cause)
{
    const QPointer<Delivery> self(this);
    const Error error = m_client.noteFailure(m_endpoint, cause);
    if (!self || m_promise.ended())
        return;
    if (!mayGoElsewhere(error)) {
        end(error);
        return;
    }
    m_exchange.release()->deleteLater(); // it is the sender
    begin();
}

bool Delivery::mayGoElsewhere(const Error &error) const
{
    const EndpointSet &endpoints = m_client.endpoints();
    if (!error.isOfEndpoint() || !m_request.endpoint.isEmpty() || m_deadline.hasExpired() ||
        m_attempts >= endpoints.size() || endpoints.current() == m_endpoint)
        return false;
    return m_request.verb == Request::Verb::Get || error.fate == RequestFate::NotSent;
}

void Delivery::end(const Result<Response> &response)
{
    const Promise<Response> promise = m_promise;
    if (m_exchange)
        m_exchange.release()->deleteLater();
    deleteLater();
    promise.finish(response);
}

} // namespace etcdscope::v2
