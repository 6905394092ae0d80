// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/client/snapshot/versionlog.h"
#include "core/store/keyrange.h"

#include <optional>
#include <span>

namespace etcdscope {

/// The versions of a VersionLog in the order of their keys. It answers which keys a range had at any
/// revision.
class KeyOrder final
{
public:
    /// One version, and for how long it was the key's value.
    struct Life
    {
        VersionNumber number = 0;
        VersionNumber end = 0; ///< the next version of the key; a deletion ends with itself

        /// Whether the key had this version when the log had `count` versions.
        [[nodiscard]] bool isCurrentAt(VersionNumber count) const { return number < count && count <= end; }
    };

    /// `log` is borrowed.
    explicit KeyOrder(const VersionLog &log)
        : m_log(log)
    {
    }

    /// Sorts the log, anew after it has changed. Returns false if `stop` was set meanwhile.
    [[nodiscard]] bool build(const StopToken &stop);

    /// All versions of the keys in the range, by key. The versions of one key come oldest first.
    [[nodiscard]] std::span<const Life> within(const KeyRange &range) const;
    /// The version that this one has replaced or deleted. Empty for a new key, and if that version is
    /// compacted.
    [[nodiscard]] std::optional<VersionNumber> before(VersionNumber number) const;
    /// Whether the key still has this version at the end of the log.
    [[nodiscard]] bool isNewest(VersionNumber number) const;

private:
    /// The first life that is not before this version of this key.
    [[nodiscard]] const Life *lowerBound(QByteArrayView key, VersionNumber number) const;

    const VersionLog &m_log;
    std::vector<Life> m_lives;
};

} // namespace etcdscope
