// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/exchange.h"

namespace etcdscope::v2 {

/// One long poll of a Client. If the connection breaks after the server accepted the poll, it ends without an
/// event, not with an error.
class LongPoll final : public Poll
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LongPoll)

public:
    LongPoll(Client &client, const Request &request);

    [[nodiscard]] bool hasBody() const override { return m_hasBody || (m_exchange && m_exchange->hasBody()); }

private:
    void awaitChoice(const Request &request);
    void begin(const Request &request);
    void exchangeFinished(const Result<Response> &response, bool wasCut);
    void failLater(const Error &error);
    void closeLater();

    QPointer<Client> m_client;
    QUrl m_endpoint;
    std::unique_ptr<Exchange> m_exchange; // null after the end, and while the poll waits for an endpoint
    QMetaObject::Connection m_waiting;    // until an endpoint is chosen
    bool m_hasBody = false;               // the value at the end of the exchange
};

} // namespace etcdscope::v2
