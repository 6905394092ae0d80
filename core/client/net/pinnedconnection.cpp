// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/pinnedconnection.h"

#include "core/client/net/http2/http2session.h"
#include "core/client/net/onceonlybody.h"
#include "core/client/net/transporterror.h"

#include <QNetworkReply>

namespace etcdscope {

PinnedConnection::PinnedConnection(Kind kind)
    : m_kind(kind)
{
}

PinnedConnection::~PinnedConnection()
{
    if (m_session && m_kind != Kind::SharedHttp2)
        m_session->deleteLater();
}

bool PinnedConnection::isOpen() const
{
    if (!m_session || m_wasLost)
        return false;
    const auto *const session = qobject_cast<const Http2Session *>(m_session);
    return session ? session->acceptsRequests() : m_isKeptAlive;
}

/// Qt's HTTP replaces a closed connection without asking. But it announces the new connection before it asks
/// for the body, and it sends the head of a request only together with the first bytes of the body. So
/// withholding the body keeps the whole request off the new connection.
void PinnedConnection::follow(QNetworkReply *reply, OnceOnlyBody *writeBody)
{
    m_isKeptAlive = false;
    const std::shared_ptr<PinnedConnection> self = shared_from_this();
    QObject::connect(reply, &QNetworkReply::socketStartedConnecting, reply, [self, reply, writeBody] {
        if (writeBody && self->withhold(reply, writeBody))
            reply->abort();
    });
    QObject::connect(reply, &QNetworkReply::finished, reply, [self, reply, writeBody] {
        // The server closed the connection just as Qt took up the request.
        if (writeBody && reply->error() == QNetworkReply::ContentReSendError)
            (void)self->withhold(reply, writeBody);
        self->m_isKeptAlive =
            !transportOutcome(*reply) && !reply->rawHeader("Connection").toLower().contains("close");
    });
}

/// Records that the connection is lost. Returns whether the request is certainly not sent, now or later.
bool PinnedConnection::withhold(QNetworkReply *reply, OnceOnlyBody *body)
{
    m_wasLost = true;
    if ((m_mayReconnect && !reply->isFinished()) || !body->withhold())
        return false;
    reply->setProperty(withheldProperty, true);
    return true;
}

} // namespace etcdscope
