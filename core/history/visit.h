// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <optional>

namespace etcdscope {

/// The state in which an earlier session left a cluster. It has no key and no value.
struct Visit
{
    /// Whether `revision` means the same in the cluster that answers now.
    enum class History {
        Same,
        Unchecked, ///< nothing speaks against it, but the server's status is not known
        OtherCluster,
        Restored, ///< from a backup, since the visit
    };

    qint64 revision = 0; ///< the last one that the session saw
    qint64 time = 0;     ///< when it last knew the cluster to be there, in milliseconds since 1970
    /// How many keys there were at `revision`, in the ranges that the present session shows. Empty if they
    /// were not all loaded, or if the visit saw other ranges.
    std::optional<qint64> keyCount = {};
    History history = History::Unchecked;

    [[nodiscard]] bool applies() const { return history == History::Same || history == History::Unchecked; }
};

} // namespace etcdscope
