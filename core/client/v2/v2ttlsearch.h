// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/v2/keysapi.h"
#include "core/client/v2/v2ttlcache.h"

#include <QDateTime>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>

namespace etcdscope {

/// Carries out one WholeTtlStore::findWholeTtl(). It reads the key, and takes the first of these:
/// 1. The TTL in the cache, if the key has not changed since.
/// 2. The TTL of the key's last event, which the server replays while it is among its last 1,000. The event
///    must have the key's index and expiration. A save that kept the expiry leads on to the event before it.
/// 3. The TTL in the cache, if another client may have refreshed the key with it.
///
/// The object deletes itself when it has answered or its call was dropped.
class V2TtlSearch final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(V2TtlSearch)

public:
    [[nodiscard]] static Call<std::optional<qint64>> run(const v2::KeysApi &keys,
                                                         const std::shared_ptr<V2TtlCache> &cache,
                                                         const QByteArray &key, QObject *parent);

private:
    V2TtlSearch(v2::KeysApi keys, std::shared_ptr<V2TtlCache> cache, QByteArray key, QObject *parent);

    void onKeyRead(const Result<v2::KeysAnswer> &answer);
    void replayEventOf(const v2::Node &version);
    void onEventReplayed(const v2::Node &version, const Result<v2::Response> &response);
    void acceptUnlessRestarted(const QUrl &endpoint, const QDateTime &setAt, qint64 seconds);
    void finishWithoutEvent();
    void finish(std::optional<qint64> seconds);

    const v2::KeysApi m_keys;
    const std::shared_ptr<V2TtlCache> m_cache;
    const QByteArray m_key;
    v2::Node m_node; // the key as it is now
    Promise<std::optional<qint64>> m_promise;
    Call<v2::KeysAnswer> m_reading;
    Call<v2::Response> m_statistics;
    std::unique_ptr<v2::Poll> m_poll;
    QTimer m_deadline;
    int m_replays = 0;
};

} // namespace etcdscope
