// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/change.h"

#include <QVersionNumber>

#include <functional>

namespace etcdscope {
class Channel;
}

/// A server silently ignores request fields that it does not know. For example, etcd 3.1 treats a put with
/// ignore_value as a put of an empty value. These functions avoid sending such fields.
namespace etcdscope::v3 {

using SendTransaction = std::function<Call<TransactionResult>(const Transaction &)>;

/// Returns the first version of etcd that knows all fields of the transaction; null = every version does.
[[nodiscard]] QVersionNumber minimumVersion(const Transaction &transaction);

/// Commits on a server that is older than minimumVersion(). For a put that keeps its value or lease, these
/// are read first and written back if the key has not changed. Any other newer field fails with Unsupported,
/// and nothing is sent.
[[nodiscard]] Call<TransactionResult> commitOnOlderServer(const Transaction &transaction,
                                                          const QVersionNumber &version,
                                                          const SendTransaction &send, QObject *context);

/// Returns 3.3 or 3.0 as a lower bound, for a server that does not let this user read its version.
[[nodiscard]] Call<QVersionNumber> probeVersion(Channel &channel);

/// Calls `send` if the server has at least this version. Otherwise fails with Unsupported.
[[nodiscard]] Call<void> sendIfSupported(Channel &channel, const QVersionNumber &minimum,
                                         const std::function<Call<void>()> &send);

} // namespace etcdscope::v3
