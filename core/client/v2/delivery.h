// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/exchange.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>

namespace etcdscope::v2 {

/// One call of a Client, with an attempt at one or more endpoints. It deletes itself when it is answered or
/// cancelled, and is destroyed with the client at the latest.
class Delivery final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Delivery)

public:
    [[nodiscard]] static Call<Response> start(Client &client, const Request &request);

private:
    Delivery(Client &client, const Request &request);
    ~Delivery() override;

    void prepare();
    void begin();
    void awaitChoice();
    void attempt();
    void attemptFinished(const Result<Response> &response);
    void awaitIndex(const Response &stale);
    void attemptFailed(const Error &cause);
    [[nodiscard]] bool mayGoElsewhere(const Error &error) const;
    void end(const Result<Response> &response);

    Client &m_client;
    Request m_request;
    Promise<Response> m_promise;
    QDeadlineTimer m_deadline;
    std::unique_ptr<Exchange> m_exchange;
    QMetaObject::Connection m_waiting; // until an endpoint is chosen
    Call<void> m_step;                 // before the first attempt, or between two
    qint64 m_minIndex;                 // of the answer to a monotonic read
    QElapsedTimer m_lag;               // since the endpoint was first found behind that
    QUrl m_endpoint;
    int m_attempts = 0;
};

} // namespace etcdscope::v2
