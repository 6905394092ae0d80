// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <optional>

namespace etcdscope {

/// The revision and time at which an earlier session last saw a cluster. It holds no key names or values.
struct Visit
{
    /// Whether the connected cluster has the same history as at the visit, so that `revision` is comparable.
    enum class History {
        Same,
        Unchecked, ///< probably the same, but the server's status is not known
        OtherCluster,
        Restored, ///< from a backup, since the visit
    };

    qint64 revision = 0; ///< the last one that the session saw
    qint64 time = 0;     ///< when the session last saw the cluster, in milliseconds since 1970
    /// How many keys there were at `revision`, in the ranges that the present session shows. Empty if they
    /// were not all loaded, or if the visit saw other ranges.
    std::optional<qint64> keyCount = {};
    History history = History::Unchecked;

    [[nodiscard]] bool isComparable() const
    {
        return history == History::Same || history == History::Unchecked;
    }
};

} // namespace etcdscope
