// SPDX-License-Identifier: Apache-2.0
#include "core/net/clusteridentity.h"

namespace etcdscope {

bool ClusterIdentity::verify(const QUrl &endpoint, quint64 clusterId)
{
    if (m_id == 0)
        m_id = clusterId;
    if (clusterId == 0)
        clusterId = m_foreign.value(endpoint, m_id);
    if (clusterId != m_id || m_splitOff.contains(endpoint)) {
        m_verified.remove(endpoint);
        m_foreign.insert(endpoint, clusterId);
        return false;
    }
    m_verified.insert(endpoint);
    m_foreign.remove(endpoint);
    return true;
}

void ClusterIdentity::recordFailure(const QUrl &endpoint, const Error &error)
{
    m_verified.remove(endpoint);
    if (error.kind == ErrorKind::Network)
        m_foreign.remove(endpoint);
}

void ClusterIdentity::switchTo(quint64 clusterId)
{
    m_id = clusterId;
    m_verified.clear();
    m_splitOff.clear();
    m_foreign.clear();
}

Error ClusterIdentity::mismatch(RequestFate fate)
{
    return {.kind = ErrorKind::Unavailable, .fate = fate, .detail = QStringLiteral("cluster mismatch")};
}

bool ClusterIdentity::isMismatch(const Error &error)
{
    return error.detail == mismatch(error.fate).detail;
}

} // namespace etcdscope
