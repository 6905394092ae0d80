// SPDX-License-Identifier: Apache-2.0
#include "core/client/rpc/replystream.h"

#include "core/client/net/networkaccess.h"

namespace etcdscope {

void ReplyStream::setPaused(bool paused)
{
    if (m_paused == paused)
        return;
    m_paused = paused;
    // Resume from the event loop, so that no signal is emitted while the caller is still in this call.
    if (paused)
        m_continue.stop();
    else if (m_reply)
        m_continue.start(0);
}

void ReplyStream::cancel()
{
    if (!m_reply)
        return;
    if (!m_replyFinished)
        NetworkAccess::annotate(m_reply, m_revision, std::nullopt);
    dropReply();
}

void ReplyStream::setRevision(qint64 revision)
{
    m_revision = revision;
}

void ReplyStream::dropReply()
{
    m_continue.stop();
    QNetworkReply *reply = m_reply;
    m_reply = nullptr;
    if (!reply)
        return;
    reply->disconnect(this);
    if (!m_replyFinished)
        reply->abort();
    reply->deleteLater();
}

} // namespace etcdscope
