// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"

#include <QByteArray>

namespace etcdscope {

/// Returns the alarm because of which etcd refused a request: "NOSPACE" or "CORRUPT". Empty for other errors.
[[nodiscard]] inline QByteArray refusingAlarm(const Error &error)
{
    if (error.kind == ErrorKind::NoSpace)
        return "NOSPACE";
    return error.serverMessage.contains(QLatin1String("corrupt cluster")) ? "CORRUPT" : QByteArray();
}

} // namespace etcdscope
