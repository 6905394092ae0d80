// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

namespace etcdscope {

/// The entries [begin, end) of a batch of watch events. Their values are truncated: the full size of a value
/// is `valueSize + cutBytes`.
struct WatchedChanges
{
    const EntryBatch *batch = nullptr;
    qsizetype begin = 0;
    qsizetype end = 0;
    /// Changes up to this position predate the watch, so their time is unknown. Later changes arrive live.
    Position caughtUpTo = {};
};

} // namespace etcdscope
