// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/client/net/txnnote.h"

#include <QByteArray>
#include <QDateTime>
#include <QMetaType>

#include <memory>
#include <optional>

namespace etcdscope {

/// One request that this program sent, as the log shows it. Never contains a value, a password or a token.
struct Operation
{
    quint64 id = 0;      ///< unique in this process, ascending
    QDateTime started;   ///< wall clock, UTC
    QByteArray method;   ///< as CallInfo::method
    QByteArray key;      ///< as CallInfo::key
    QByteArray endpoint; ///< "host:port"
    bool mutates = false;
    bool isAutomatic = false; ///< as CallInfo::isAutomatic
    bool running = true;
    qint64 duration = 0; ///< microseconds; valid once `running` is false
    qint64 revision = 0; ///< revision in the answer's header; 0 = unknown
    std::optional<Error> error;
    bool cancelled = false;                  ///< this program ended the request
    qint64 lease = 0;                        ///< as CallInfo::lease
    std::shared_ptr<const TxnNote> txn = {}; ///< as CallInfo::txn
};

} // namespace etcdscope

Q_DECLARE_METATYPE(etcdscope::Operation)
