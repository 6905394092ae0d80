// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

struct MemberFiles;
struct SnapshotContents;
struct SnapshotProgress;

/// Recovers the lost revisions of a salvaged database by replaying their requests from the WAL. On success,
/// all keys are certain and `facts.loss` has no gaps. Returns false, with the keys unchanged, unless the
/// files prove the content of every lost revision.
///
/// `contents` were just read. `files` must have its `log`, `databaseIndex`, `canBeRebuilt` and these
/// `contents`. Blocks. After a cancellation, `contents` are unusable.
[[nodiscard]] bool fillGapsFromLog(const MemberFiles &files, SnapshotContents &contents,
                                   SnapshotProgress &progress);

} // namespace etcdscope
