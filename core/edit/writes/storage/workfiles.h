// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/storage/savedwork.h"

// The files of a WorkKeeper: the work file at `path`, its history and its write-ahead log. All functions that
// use the disk block.

namespace etcdscope {

[[nodiscard]] QString historyPathOf(const QString &path);
[[nodiscard]] Result<QByteArray> workFileBytes(const QString &path);
/// Reads one work file or history. A missing file has no work.
[[nodiscard]] Result<SavedWork> readWork(const QString &path, WorkKeys &keys);
/// Reads all three files. `keys` may be null.
[[nodiscard]] Result<SavedWork> readWorkAndLog(const QString &path, WorkKeys *keys);

/// Takes the unencrypted values that a crash has left out of the history and the log, as closing their tab
/// would have done. SavedWork::lastingRuns keep their values, and the work file is not changed. Does nothing
/// if the files have a keeper, are encrypted, or cannot be read.
void removeValuesLeftByCrash(const QString &path);

} // namespace etcdscope
