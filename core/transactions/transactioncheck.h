// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

namespace etcdscope {

class WriteGuard;

/// As checkWrites(), for a transaction. It reads the keys that the transaction may write, and judges all
/// branches, because nobody knows which will run. The call is not active if the guard has no question, or if
/// the transaction only reads.
[[nodiscard]] Call<void> checkTransaction(KeyStore &store, WriteGuard &guard, const Transaction &transaction);

} // namespace etcdscope
