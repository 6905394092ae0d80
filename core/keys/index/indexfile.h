// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/keys/index/keycount.h"
#include "core/keys/index/keysample.h"

#include <QString>

#include <vector>

namespace etcdscope {

/// All keys of some ranges, with the facts that tell later whether they still belong to the cluster.
struct IndexImage
{
    KeyIndex::Contents contents = {};
    std::vector<PinnedRange> places = {}; ///< the ranges in byte order, each with the position of its keys
    quint64 clusterId = 0;
    quint64 term = 0;     ///< see ReadResult::term
    qint64 trueAt = 0;    ///< when the keys were last known to be up to date, in milliseconds since 1970
    QByteArray user = {}; ///< who has read them
    char separator = '/';
    KeySample sample = {};
};

// The file is a line that names its format, and then frames of zstd with checksums. It has no values. Both
// functions block, for some 50 ms for a million keys. Errors are of kind Local, or Unsupported for
// another version of the format.

/// Writes the file whole or not at all, with the rights 0600. Rows that are going are left out. The index
/// must not have had explicit directories, times to live or unlisted keys.
[[nodiscard]] Result<void> writeIndexFile(const QString &path, const IndexImage &image);
/// Fails if anything in the file is wrong, missing or left over.
[[nodiscard]] Result<IndexImage> readIndexFile(const QString &path);

} // namespace etcdscope
