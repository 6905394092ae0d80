// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

namespace etcdscope {

/// The entries [begin, end) of a batch that a watch has brought. Their values are cut: the size of a value is
/// `valueSize + cutBytes`.
struct WatchedChanges
{
    const EntryBatch *batch = nullptr; ///< borrowed
    qsizetype begin = 0;
    qsizetype end = 0;
    /// Changes up to here were made before the watch stood, at an unknown time. Later ones happen now.
    Position caughtUpTo = {};
};

} // namespace etcdscope
