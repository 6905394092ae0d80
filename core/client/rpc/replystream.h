// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/channel.h"

#include <QNetworkReply>
#include <QPointer>
#include <QTimer>

namespace etcdscope {

/// Base of the calls that read one QNetworkReply. A subclass sets `m_reply`, continues reading when
/// `m_continue` fires, and calls cancel() in its destructor.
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
