// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

namespace etcdscope {

class WriteGuard;

/// As checkWrites(), for a transaction. It reads the keys that any branch may write. The call is inactive if
/// the transaction only reads, or if WriteGuard::setQuestion() was never called.
[[nodiscard]] Call<void> checkTransaction(KeyStore &store, WriteGuard &guard, const Transaction &transaction);

} // namespace etcdscope
