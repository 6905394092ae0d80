// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/backoff.h"
#include "core/client/v2/keysapi.h"
#include "core/store/locks.h"

#include <QTimer>

#include <memory>

namespace etcdscope {

/// Watches a directory of locks by long polls, one after the other, for as long as this object lives. Each
/// poll occupies a connection, so everybody who looks at the same locks shares one feed. A poll that was
/// silent for long is asked anew from the same index: a peer can be gone without a word.
class V2LockFeed final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(V2LockFeed)

public:
    /// The feed ends with its last owner. It is deleted by the event loop.
    [[nodiscard]] static std::shared_ptr<V2LockFeed> make(const v2::KeysApi &keys,
                                                          const QByteArray &directory);

    /// The connection is in doubt. The poll is asked anew, and happened() tells when the new poll stands.
    void reconnect();

signals:
    /// The key or directory `key` was changed, made or deleted. An empty `key` means that changes may have
    /// been missed, so that everything has to be read again. Quiet renewals of a time to live are not told.
    void happened(const QByteArray &key);

private:
    V2LockFeed(v2::KeysApi keys, QByteArray directory);

    void stop();
    void forgetFailures();
    void poll();
    void pollOpened(const v2::Headers &headers);
    void pollEnded(const Result<v2::Response> &response);

    const v2::KeysApi m_keys;
    const QByteArray m_directory;
    std::unique_ptr<v2::Poll> m_poll;
    QTimer m_again;
    QTimer m_idle;          // since a poll was asked
    qint64 m_waitIndex = 0; // the next index of interest; 0 = changes from now on
    bool m_isOpen = false;  // the server has taken the poll
    Backoff m_afterEmpty;   // pauses after polls that ended at once without an event
    Backoff m_afterError;
};

} // namespace etcdscope
