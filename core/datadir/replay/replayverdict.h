// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keyrange.h"

#include <QByteArray>

namespace etcdscope {

/// Whether etcd lets a request pass. Of several checks, the greatest verdict counts.
enum class ReplayVerdict {
    Allowed,
    DependsOnServer, ///< the files name only the minor version of etcd, and none of its flags
    Refused,
};

/// The keys that a request means with these two fields.
[[nodiscard]] inline KeyRange requestedRange(const QByteArray &key, const QByteArray &rangeEnd)
{
    if (rangeEnd.isEmpty())
        return KeyRange::single(key);
    return rangeEnd.size() == 1 && rangeEnd.front() == '\0' ? KeyRange::from(key)
                                                            : KeyRange::span(key, rangeEnd);
}

} // namespace etcdscope
