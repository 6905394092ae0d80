// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/journal.h"
#include "core/store/keystore.h"

namespace etcdscope {

/// Returns `run` with the values that its entries lack, read from the store's history. If `key` is not empty,
/// only those of its entry or its rename are read. An entry goes on lacking them if the store does not have
/// the versions that it names, or if the user may not read them. If the position of a write is unknown, only
/// its previous value is read, so that its undo meets a conflict.
[[nodiscard]] Call<JournalRun> readLackingValues(KeyStore &store, const JournalRun &run,
                                                 const QByteArray &key = {});

} // namespace etcdscope
