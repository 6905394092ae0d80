// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keyrange.h"

#include <vector>

namespace etcdscope {

/// Keys that the user has selected together: one key, one directory, or neighbouring rows of a directory.
struct BulkPart
{
    KeyRange range;
    QByteArray parent; ///< all keys begin with it; a copy in another directory does not

    [[nodiscard]] static BulkPart key(const QByteArray &key, char separator);
    /// `prefix` ends with the separator. So `/app/` contains neither `/apple` nor `/app`.
    [[nodiscard]] static BulkPart directory(const QByteArray &prefix, char separator);
    /// The rows of the directory `parent` from `first` to `last`, both included. A row is named by its full
    /// key, or by its prefix if it is a directory.
    [[nodiscard]] static BulkPart rows(const QByteArray &parent, const QByteArray &first,
                                       const QByteArray &last, bool lastIsDirectory);

    friend bool operator==(const BulkPart &, const BulkPart &) = default;
};

/// The keys that a bulk operation is about, as parts in ascending order. No key is in two parts.
class BulkScope final
{
public:
    BulkScope() = default;
    /// Sorts the parts. Keys that are in several parts stay in the part that begins first; if both begin with
    /// the same key, in the larger one.
    explicit BulkScope(std::vector<BulkPart> parts);

    [[nodiscard]] const std::vector<BulkPart> &parts() const { return m_parts; }

private:
    std::vector<BulkPart> m_parts;
};

/// Returns the directory that contains a key or a directory. Examples: "/a/" for "/a/b" and for "/a/b/".
/// Empty if there is no separator before the name.
[[nodiscard]] QByteArray parentOf(const QByteArray &keyOrPrefix, char separator);

} // namespace etcdscope
