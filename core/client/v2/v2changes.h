// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/keysapi.h"
#include "core/store/keystore.h"

namespace etcdscope {

/// Converts an event of the v2 API and appends the change to `batch`, if it concerns the range of `query`.
/// The deletion of a directory above the range counts as a deletion in the range. The server's own filter is
/// not enough. From its history it also sends hidden keys, and events of all directories whose names begin
/// like the watched one. `directory` is the directory that contains the range. Keys that a listing of it
/// would hide are skipped. `now` is as steadyNow().
void appendV2Change(EntryBatch &batch, const v2::KeysAnswer &event, const WatchQuery &query,
                    const QByteArray &directory, qint64 now);

} // namespace etcdscope
