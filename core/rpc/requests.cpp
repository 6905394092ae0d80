// SPDX-License-Identifier: Apache-2.0
#include "core/rpc/requests.h"

#include "core/rpc/methods.h"

#include <QCoreApplication>

namespace etcdscope {

CallInfo callInfo(const Method &method, const CallOptions &options)
{
    const bool mutates = method.mutates && !options.readOnly;
    return {.method = QByteArray(method.name),
            .mutates = mutates,
            .key = options.key,
            .deadline = options.deadline,
            .isAutomatic = options.isAutomatic,
            .permit = options.permit,
            .lease = options.lease,
            .onlyRemovesKey = options.onlyRemovesKey,
            .txn = options.txn,
            .connection = options.connection,
            .pinned = options.pinned,
            .isProbe = &method == &methods::status,
            .origin = mutates ? CallOrigin::User : options.origin};
}

bool tellsDeadline(const Method &method, const CallOptions &options, const LinkSpeed &link)
{
    const bool isRange = &method == &methods::range || &method == &methods::rangeStream;
    return options.deadline > 0 && !isRange && !link.isRemote;
}

QByteArray userAgent()
{
    const QByteArray version = QCoreApplication::applicationVersion().toLatin1();
    return version.isEmpty() ? QByteArrayLiteral("etcdscope") : "etcdscope/" + version;
}

QByteArray grpcTimeout(int milliseconds)
{
    constexpr int eightDigits = 99'999'999;
    if (milliseconds > eightDigits)
        return QByteArray::number(milliseconds / 1000) + 'S';
    return QByteArray::number(milliseconds) + 'm';
}

} // namespace etcdscope
