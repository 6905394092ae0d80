// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/socketgate.h"

#include "core/client/net/endpoints/unixendpoint.h"

#include <QList>
#include <QString>
#include <QUrl>

#include <algorithm>

namespace etcdscope {

bool mayOpenSocket(const QUrl &address, const QList<QUrl> &endpoints)
{
    return std::ranges::all_of(endpoints, isSocket) ||
           std::ranges::any_of(endpoints,
                               [&address](const QUrl &one) { return one.host() == address.host(); });
}

SocketGate::SocketGate([[maybe_unused]] const QList<QUrl> &endpoints)
{
#ifndef Q_OS_WIN // Disabled on Windows: Qt would open a named pipe instead, which any user can create.
    m_gate.open({.socketOf = [endpoints](const QString &host) {
        QUrl address;
        address.setHost(host);
        return mayOpenSocket(address, endpoints) ? socketPathOf(host) : QString();
    }});
#endif
}

} // namespace etcdscope
