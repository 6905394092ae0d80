// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/callorigin.h"
#include "core/client/net/callpermit.h"
#include "core/client/net/connectiontiming.h"
#include "core/client/net/txnnote.h"

#include <QByteArray>
#include <QMetaType>
#include <QNetworkRequest>
#include <QString>

#include <memory>
#include <optional>

namespace etcdscope {

class PinnedConnection;

/// Describes what a request is for. The layer that makes the request (rpc, v2) fills it in, and it travels
/// with the QNetworkRequest, so that policy and log need not parse bodies.
struct CallInfo
{
    QByteArray method;        ///< "etcdserverpb.KV/Put", or "v2 PUT /v2/keys" for the v2 API
    bool mutates = true;      ///< false only if nothing can change (a Txn that only reads)
    QByteArray key;           ///< first key the call concerns, raw bytes; empty = none
    int deadline = 0;         ///< milliseconds without progress until a timeout, see IdleTimer; 0 = none
    bool isAutomatic = false; ///< a renewal or a poll, not something the user just did
    std::shared_ptr<const CallPermit> permit = {}; ///< see CallPermit; usually null
    qint64 lease = 0;                              ///< the lease that is renewed or revoked; 0 = none
    bool onlyRemovesKey = false;                   ///< a Txn whose only step deletes `key`
    std::shared_ptr<const TxnNote> txn = {};       ///< null for other methods
    ConnectionKind connection = ConnectionKind::Usual;
    std::shared_ptr<PinnedConnection> pinned = {}; ///< usually null
    /// A harmless read that may be sent before the peer has shown that it speaks HTTP/2.
    bool isProbe = false;
    CallOrigin origin = CallOrigin::Unrequested;
    bool isQuorumRead = false; ///< of the v2 API
    /// The member has just shown that its /health is not that of the v2 API, which makes a quorum read.
    bool hasV3Health = false;

    /// Stores this in a request, or reads it from one. A request without CallInfo counts as mutating and has
    /// no method.
    void attachTo(QNetworkRequest &request) const;
    [[nodiscard]] static CallInfo of(const QNetworkRequest &request);
};

/// Decides which requests may leave. NetworkAccess::createRequest() asks the policy about every request. The
/// session implements it.
class CallPolicy
{
public:
    virtual ~CallPolicy() = default;

    /// Returns std::nullopt when the call may pass. Otherwise returns the reason (technical, untranslated),
    /// and the call is refused before a byte is sent.
    [[nodiscard]] virtual std::optional<QString> refusal(const CallInfo &call) const = 0;

    /// Returns a permit for work that must go on when writing is refused later, such as renewing a lock. Null
    /// when the policy gives none, or refuses writing now.
    [[nodiscard]] virtual std::shared_ptr<CallPermit> permit() const { return nullptr; }

protected:
    [[nodiscard]] std::shared_ptr<CallPermit> newPermit() const
    {
        return std::shared_ptr<CallPermit>(new CallPermit(this));
    }
};

} // namespace etcdscope

Q_DECLARE_METATYPE(etcdscope::CallInfo)
