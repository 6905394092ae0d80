// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/versionlog.h"

#include <vector>

namespace etcdscope {

/// What the pages of a database file are used for. All sizes are in bytes.
struct PageUse
{
    /// A leaf page of the bucket "key". It has the versions from `first` up to the next leaf's `first`.
    struct Leaf
    {
        VersionNumber first = 0;
        quint32 bytes = 0; ///< including the leaf's overflow pages
    };

    qint64 pageSize = 0;
    qint64 allBytes = 0;   ///< up to the last page; the file may be longer
    qint64 usedBytes = 0;  ///< the two meta pages, and the trees of all buckets
    qint64 keyBytes = 0;   ///< the tree of the bucket "key"
    qint64 leaseBytes = 0; ///< the tree of the bucket "lease"; 0 if the bucket is small enough to be inline
    std::vector<Leaf> leaves = {};
};

} // namespace etcdscope
