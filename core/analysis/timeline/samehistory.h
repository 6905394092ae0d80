// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/savedtimeline.h"
#include "core/base/async/call.h"

namespace etcdscope {

class KeyStore;

/// Checks whether `store` still has the history in which `witness` was recorded, or was restored since. Reads
/// one key, at most three times. Fails with ErrorKind::Compacted if the witness is too old to check, or with
/// the error of a read. `store` outlives the call. `readableKey` is any key that the user may read.
[[nodiscard]] Call<bool> isSameHistory(KeyStore &store, const HistoryWitness &witness,
                                       const QByteArray &readableKey, QObject *context);

} // namespace etcdscope
