// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keyranges.h"
#include "core/store/keystore.h"

#include <vector>

namespace etcdscope {

/// Counts the keys of `ranges` at a revision, in one request.
[[nodiscard]] Call<qint64> countKeysAt(KeyStore &store, const KeyRanges &ranges, qint64 revision);

/// Finds the ranges in which keys were deleted since a past revision, so that only those have to be listed.
/// It cuts the current keys into slices, and has the server count each slice at that revision. A count above
/// the number of known past keys means that the slice had deletions.
class DeletionSearch final
{
public:
    static constexpr qint64 sliceKeys = 1'000;

    /// Call it for each current key, in byte order. `isUnchanged` = not written since the past revision.
    void addPresent(QByteArrayView key, bool isUnchanged);
    /// Adds a key that existed at the past revision, and was not added as unchanged.
    void countPastKeyInItsSlice(const QByteArray &key);
    /// Returns the parts of `ranges` that had keys at `revision` which were not added. Returns all of
    /// `ranges` if a count fails, or if the counts do not add up to `total`.
    [[nodiscard]] Call<KeyRanges> findRangesWithDeletions(KeyStore &store, const KeyRanges &ranges,
                                                          qint64 revision, qint64 total) const;

private:
    struct Slice
    {
        QByteArray begin = {};
        qint64 knownKeys = 0;
    };

    std::vector<Slice> m_slices = std::vector<Slice>(1);
    qint64 m_presentKeys = 0;
};

} // namespace etcdscope
