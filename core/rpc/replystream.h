// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rpc/channel.h"

#include <QNetworkReply>
#include <QPointer>
#include <QTimer>

namespace etcdscope {

/// A call that reads one network reply. A subclass sets the reply, reads on when `m_continue` fires, and
/// calls cancel() in its destructor.
class ReplyStream : public ServerStream
{
public:
    void setPaused(bool paused) final;
    void cancel() final;
    void setRevision(qint64 revision) final;

protected:
    ReplyStream() { m_continue.setSingleShot(true); }

    void dropReply();

    QPointer<QNetworkReply> m_reply; ///< null once the call has ended
    QTimer m_continue;
    qint64 m_revision = 0;
    bool m_paused = false;
    bool m_replyFinished = false;
};

} // namespace etcdscope
