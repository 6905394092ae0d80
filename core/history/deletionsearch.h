// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keyranges.h"
#include "core/store/keystore.h"

#include <vector>

namespace etcdscope {

/// Counts the keys of `ranges` at a revision, in one request.
[[nodiscard]] Call<qint64> countKeysAt(KeyStore &store, const KeyRanges &ranges, qint64 revision);

/// Narrows down where keys were deleted, so that only those places have to be listed. It cuts the present
/// keys into slices, and compares the number of keys that each is known to have had with the server's count.
class DeletionSearch final
{
public:
    static constexpr qint64 sliceKeys = 1'000;

    /// Takes the present keys in byte order.
    void addPresent(QByteArrayView key, bool isUnchanged);
    /// Takes a key that existed then, and was not added as unchanged.
    void addPast(const QByteArray &key);
    /// The parts of `ranges` that had further keys at `revision`. All of them, if the counts fail or do not
    /// add up to `total`. `store` is borrowed.
    [[nodiscard]] Call<KeyRanges> find(KeyStore &store, const KeyRanges &ranges, qint64 revision,
                                       qint64 total) const;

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
