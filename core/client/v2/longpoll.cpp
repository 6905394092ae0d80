// SPDX-License-Identifier: Apache-2.0
#include "core/client/v2/longpoll.h"

#include "core/client/net/networkaccess.h"

#include <QTimer>

namespace etcdscope::v2 {

namespace {

/// Whatever time a poll may take, it is to be on its way.
constexpr int pollConnectTime = 10'000;

} // namespace

LongPoll::LongPoll(Client &client, const Request &request)
    : m_client(&client)
{
    if (request.endpoint.isEmpty() && client.isInDoubt())
        awaitChoice(request);
    else
        begin(request);
    connect(&client, &QObject::destroyed, this, &LongPoll::closeLater);
}

void LongPoll::awaitChoice(const Request &request)
{
    m_waiting = connect(m_client, &Client::chosen, this, [this, request](const auto &error) {
        disconnect(m_waiting);
        if (error)
            failLater(*error);
        else
            begin(request);
    });
    m_client->choose();
}

void LongPoll::begin(const Request &request)
{
    m_endpoint = request.endpoint.isEmpty() ? m_client->endpoint() : request.endpoint;
    m_exchange = std::make_unique<Exchange>(m_client->m_polls.lane(), m_client->m_route, m_endpoint, request,
                                            0, pollConnectTime);
    connect(m_exchange.get(), &Exchange::opened, this, [this](const Headers &headers) {
        if (m_client && !m_client->verify(m_endpoint, headers.clusterId)) {
            m_exchange->disconnect(this);
            return exchangeFinished(ClusterIdentity::mismatch(RequestFate::Answered), false);
        }
        emit opened(headers);
    });
    connect(m_exchange.get(), &Exchange::finished, this, &LongPoll::exchangeFinished);
}

void LongPoll::exchangeFinished(const Result<Response> &response, bool wasCut)
{
    const Headers headers = m_exchange->headers();
    m_hasBody = m_exchange->hasBody();
    m_exchange.release()->deleteLater(); // it is the sender
    if (response || wasCut) {
        if (m_client)
            m_client->noteAnswer(m_endpoint, headers);
        if (response)
            emit finished(*response);
        else
            emit finished(Response{.status = 200, .headers = headers, .body = {}, .endpoint = m_endpoint});
        return;
    }
    const QPointer<LongPoll> self(this);
    const Error error = m_client ? m_client->noteFailure(m_endpoint, response.error()) : response.error();
    if (self)
        emit finished(error);
}

/// Not inside the destructor of the client.
void LongPoll::closeLater()
{
    const bool wasWaiting = disconnect(m_waiting);
    if (std::exchange(m_exchange, nullptr) || wasWaiting)
        failLater({.kind = ErrorKind::Network,
                   .fate = RequestFate::MaybeSent,
                   .detail = QStringLiteral("the connection was closed")});
}

void LongPoll::failLater(const Error &error)
{
    QTimer::singleShot(0, this, [this, error] { emit finished(error); });
}

} // namespace etcdscope::v2
