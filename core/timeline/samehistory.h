// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/timeline/savedtimeline.h"

namespace etcdscope {

class KeyStore;

/// Asks whether `store` still has the history of `witness`, with at most three reads of one key. Fails if
/// that cannot be told: with ErrorKind::Compacted if the change is too old, or with the error of a read.
/// `store` outlives the call, and `readableKey` is one that the user may read.
[[nodiscard]] Call<bool> isSameHistory(KeyStore &store, const HistoryWitness &witness,
                                       const QByteArray &readableKey, QObject *context);

} // namespace etcdscope
