// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/versionlog.h"

#include <vector>

namespace etcdscope {

/// What the pages of a database file are used for. All sizes are in bytes.
struct PageUse
{
    /// A leaf of the bucket "key". It has the versions from `first` to the first one of the next leaf.
    struct Leaf
    {
        VersionNumber first = 0;
        quint32 bytes = 0; ///< with its overflow pages
    };

    qint64 pageSize = 0;
    qint64 allBytes = 0;   ///< up to the last page; the file may be longer
    qint64 usedBytes = 0;  ///< the two meta pages, and the trees of all buckets
    qint64 keyBytes = 0;   ///< the tree of the bucket "key"
    qint64 leaseBytes = 0; ///< the tree of the bucket "lease"; a few leases need none
    std::vector<Leaf> leaves = {};
};

} // namespace etcdscope
