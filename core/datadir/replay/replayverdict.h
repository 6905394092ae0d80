// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keyrange.h"

#include <QByteArray>

namespace etcdscope {

/// Whether etcd accepts a request. To combine several checks, take the maximum.
enum class ReplayVerdict {
    Allowed,
    DependsOnServer, ///< depends on the patch release or a flag, which the files do not record
    Refused,
};

[[nodiscard]] inline KeyRange requestedRange(const QByteArray &key, const QByteArray &rangeEnd)
{
    if (rangeEnd.isEmpty())
        return KeyRange::single(key);
    return rangeEnd.size() == 1 && rangeEnd.front() == '\0' ? KeyRange::from(key)
                                                            : KeyRange::span(key, rangeEnd);
}

} // namespace etcdscope
