// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

namespace etcdscope {

class WriteGuard;

/// As checkWrites(), for a transaction. It reads the keys that any branch may write, because it is unknown
/// which branch will run. The call is inactive if the guard has no question, or if the transaction only
/// reads.
[[nodiscard]] Call<void> checkTransaction(KeyStore &store, WriteGuard &guard, const Transaction &transaction);

} // namespace etcdscope
