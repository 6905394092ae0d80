// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/store/change.h"

#include <QVersionNumber>

#include <functional>

namespace etcdscope {
class Channel;
}

/// A server silently ignores the request fields that are newer than itself. For example, etcd 3.1 takes a put
/// with ignore_value for a put of an empty value. These functions keep such fields away from it.
namespace etcdscope::v3 {

using SendTransaction = std::function<Call<TransactionResult>(const Transaction &)>;

/// Returns the first version of etcd that knows all fields of the transaction; null = every version does.
[[nodiscard]] QVersionNumber minimumVersion(const Transaction &transaction);

/// Commits on a server that is older than minimumVersion(). The values and leases that puts keep are read
/// first, and written back on the condition that their keys have not changed. Any other newer field fails
/// with Unsupported, and nothing is sent.
[[nodiscard]] Call<TransactionResult> commitOnOlderServer(const Transaction &transaction,
                                                          const QVersionNumber &version,
                                                          const SendTransaction &send, QObject *context);

/// Returns a lower bound for the version of a server that does not tell it to this user: 3.3 or 3.0.
[[nodiscard]] Call<QVersionNumber> probeVersion(Channel &channel);

/// Calls `send` if the server has at least this version. Otherwise fails with Unsupported.
[[nodiscard]] Call<void> sendIfSupported(Channel &channel, const QVersionNumber &minimum,
                                         const std::function<Call<void>()> &send);

} // namespace etcdscope::v3
