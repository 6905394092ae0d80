// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keystore.h"

#include <memory>

namespace etcdscope {

struct SnapshotContents;

/// Lists keys of a snapshot. A worker reads one piece at a time, so the listing holds few values.
[[nodiscard]] std::unique_ptr<Listing> listSnapshot(std::shared_ptr<const SnapshotContents> contents,
                                                    const ListQuery &query);
/// Replays the changes that a snapshot has after WatchQuery::since. Then the stream stays open and silent.
[[nodiscard]] std::unique_ptr<ChangeStream> watchSnapshot(std::shared_ptr<const SnapshotContents> contents,
                                                          const WatchQuery &query);

} // namespace etcdscope
