// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/cluster/health/polling/clusteranswers.h"

#include <QObject>
#include <QSet>
#include <QUrl>

#include <functional>
#include <map>
#include <optional>

namespace etcdscope {

/// Makes a new TLS connection to each address once a minute, and sooner after a failure. etcd rereads its
/// certificate files for each new connection. So an open one does not show a broken or renewed certificate.
class HandshakeChecks final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HandshakeChecks)

public:
    /// A certificate error is a result, in Handshake::error. The call itself fails only for other errors.
    using Connect = std::function<Call<Handshake>(const QUrl &address)>;

    explicit HandshakeChecks(Connect connect);

    /// Checks those of `addresses` that use TLS and are due, and forgets all others.
    void check(const QSet<QUrl> &addresses);
    void markAllDue();
    /// An address is missing until it has a result.
    [[nodiscard]] std::map<QUrl, Handshake> results() const;
    [[nodiscard]] bool isWaiting() const;

signals:
    void handshakeCheckFinished();

private:
    struct Check
    {
        Call<Handshake> call;
        qint64 dueAt = 0; ///< when to connect again, from steadyNow()
        std::optional<Handshake> result;
    };

    const Connect m_connect;
    std::map<QUrl, Check> m_checks;
};

} // namespace etcdscope
