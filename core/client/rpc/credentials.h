// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace etcdscope {

/// The token that a channel adds to every request: as metadata `token` over gRPC, as header `Authorization`
/// through the gateway (the bare token, because etcd before 3.5.32 does not know "Bearer "). A token belongs
/// to one cluster and must be dropped when the cluster's id changes. Never logged.
class Credentials final
{
public:
    /// empty = calls are sent without a token
    [[nodiscard]] const QByteArray &token() const { return m_token; }
    void setToken(const QByteArray &token) { m_token = token; }

private:
    QByteArray m_token;
};

} // namespace etcdscope
