// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/client.h"

#include <QPointer>

class QNetworkReply;

namespace etcdscope::v2 {

/// One request to one endpoint, including redirects. Destroying the Exchange aborts the request.
class Exchange final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Exchange)

public:
    /// Maximum size, in bytes, of an answer about keys, and of any other answer.
    static constexpr qint64 MaxBody = 512 * 1024 * 1024;
    static constexpr qint64 MaxOtherBody = 16 * 1024 * 1024;

    /// `deadline` is in milliseconds, 0 = none. `connectTime` is how many milliseconds the connection may
    /// take, 0 = unlimited. Use `connectTime` only for reads: when it runs out, nobody knows whether the
    /// request was sent. A write with a `client` goes only over connections that the client has confirmed.
    Exchange(NetworkAccess &network, const Route &route, const QUrl &endpoint, const Request &request,
             int deadline, int connectTime = 0, Client *client = nullptr);
    ~Exchange() override;

    /// The headers of the last answer, even if that was an error.
    [[nodiscard]] const Headers &headers() const { return m_headers; }
    [[nodiscard]] bool hasBody() const { return !m_body.isEmpty(); }

signals:
    /// The headers of a successful answer have arrived.
    void opened(const etcdscope::v2::Headers &headers);
    /// Emitted once, from the event loop. `wasCut` means that the body of a successful answer broke off with
    /// an error.
    void finished(const etcdscope::Result<etcdscope::v2::Response> &response, bool wasCut);

private:
    void send(const QUrl &url);
    void onTurnReady(const std::optional<Error> &error);
    /// Sends credentials only if the URL belongs to one of the endpoints.
    void sendNow();
    void releaseConnection(const Result<Response> &result);
    void headCame();
    void read();
    void replyFinished();
    [[nodiscard]] bool isCut() const;
    /// Follows a redirect. Returns std::nullopt when the request is under way again, otherwise the error.
    [[nodiscard]] std::optional<Error> follow(int status, const QByteArray &location);
    void end(const Result<Response> &result, bool wasCut = false);
    void dropReply();

    NetworkAccess &m_network;
    Client *m_client;
    Route m_route;
    Request m_request;
    int m_connectTime;
    qint64 m_deadline; ///< milliseconds of the steady clock; 0 = none
    QPointer<QNetworkReply> m_reply;
    std::unique_ptr<WriteTurn> m_turn;            ///< while a write waits for its connection or its answer
    std::shared_ptr<PinnedConnection> m_borrowed; ///< see WriteConnections::lend()
    QByteArray m_body;
    Headers m_headers;
    QUrl m_url;
    int m_redirects = 0;
    bool m_isOnItsWay = false;
};

} // namespace etcdscope::v2
