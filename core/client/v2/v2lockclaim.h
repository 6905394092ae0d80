// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/backoff.h"
#include "core/client/v2/keysapi.h"
#include "core/client/v2/v2lockwatch.h"
#include "core/store/locks.h"

#include <QDeadlineTimer>
#include <QTimer>

#include <functional>
#include <memory>

namespace etcdscope {

/// A place in the queue for a lock: a key that the server names in order, in the directory of the lock. The
/// layout is python-etcd's, so that both programs respect each other's locks. This class avoids three faults
/// of python-etcd:
/// - A change of the queue is never missed. The directory is watched from the index at which it was read, and
///   read again when the server has forgotten that index.
/// - A claim does not expire while it waits: the time to live is renewed then too.
/// - An expired key is never made again: renewing compares the key with the claim's own token.
///
/// When the answer to a write is lost, the claim looks for its token in the queue.
class V2LockClaim final : public LockClaim
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(V2LockClaim)

public:
    /// `directory` is that of the lock. `feed` watches it, or a directory above it.
    V2LockClaim(v2::KeysApi keys, std::shared_ptr<V2LockFeed> feed, QByteArray directory, QByteArray name,
                LockOptions options);

    [[nodiscard]] QByteArray key() const override { return m_key; }
    void renew() override;
    void release() override;

private:
    void begin();
    void find(bool afterWrite);
    void write();
    void written(const Result<v2::KeysAnswer> &answer, QDeadlineTimer lapse);
    void notFound();
    void join(const QByteArray &key, QDeadlineTimer lapse);
    void look();
    void happened(const QByteArray &key);
    void looked(const Result<v2::KeysAnswer> &answer);
    void renewed(const Result<v2::KeysAnswer> &answer, QDeadlineTimer lapse);
    void confirm(QDeadlineTimer lapse);
    void lapsed();
    void patienceOver();
    void removeOwn();
    void removed(const Result<v2::KeysAnswer> &answer);
    void meet(const Error &error);
    void later(const std::function<void()> &step);
    void end(State state, std::optional<Error> error = std::nullopt);
    [[nodiscard]] QDeadlineTimer lapseFromNow() const;

    const v2::KeysApi m_keys;
    std::shared_ptr<V2LockFeed> m_feed;
    const QByteArray m_directory;
    std::shared_ptr<CallPermit> m_permit; // to renew and release while read-only; null when not needed
    QByteArray m_key;
    std::optional<Error> m_writeError; // of a write whose outcome is unknown
    bool m_wasSent = false;
    bool m_isOutOfPatience = false;
    bool m_looksAgain = false; // something changed while it was looking
    int m_misses = 0;          // readings in a row that did not have the token of a write in doubt
    QDeadlineTimer m_lapse;    // when the key is gone if nothing renews it
    Backoff m_backoff;         // of m_again
    Call<v2::KeysAnswer> m_step;
    Call<v2::KeysAnswer> m_look;
    Call<v2::KeysAnswer> m_renewal;
    QTimer m_again;
    std::function<void()> m_next; // runs when m_again fires
    QTimer m_renewAgain;
    QTimer m_lapseTimer;
    QTimer m_patience;
};

} // namespace etcdscope
