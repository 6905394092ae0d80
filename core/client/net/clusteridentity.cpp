// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/clusteridentity.h"

#include "core/client/net/writeconnections.h"

namespace etcdscope {

ClusterIdentity::ClusterIdentity(std::function<bool(const QUrl &)> isJobWritingTo)
    : m_isJobWritingTo(std::move(isJobWritingTo))
{
}

bool ClusterIdentity::verify(const QUrl &endpoint, quint64 clusterId)
{
    if (m_id == 0)
        m_id = clusterId;
    if (clusterId == 0)
        clusterId = m_foreign.value(endpoint, m_id);
    if (clusterId != m_id || m_splitOff.contains(endpoint)) {
        m_verified.remove(endpoint);
        m_foreign.insert(endpoint, clusterId);
        bool isWriting = m_isJobWritingTo(endpoint);
        for (WriteConnections *const connections : connectionsTo(endpoint))
            isWriting = connections->recordForeignAnswer() || isWriting;
        if (isWriting)
            emit writesInterrupted(endpoint, {});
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
    for (WriteConnections *const connections : connectionsTo(endpoint))
        connections->forget();
}

std::shared_ptr<WriteConnections> ClusterIdentity::writeConnections(const QUrl &endpoint, Protocol protocol)
{
    std::shared_ptr<WriteConnections> &connections = m_writeConnections[{endpoint, protocol}];
    if (!connections) {
        using enum PinnedConnection::Kind;
        connections = std::make_shared<WriteConnections>(protocol == Protocol::Grpc ? SharedHttp2 : Http1);
        connect(connections.get(), &WriteConnections::writeStrayed, this,
                [this, endpoint](const QByteArrayList &keys) { emit writesInterrupted(endpoint, keys); });
    }
    return connections;
}

QList<WriteConnections *> ClusterIdentity::connectionsTo(const QUrl &endpoint) const
{
    QList<WriteConnections *> found;
    for (const auto &[address, connections] : m_writeConnections) {
        if (address.first == endpoint)
            found += connections.get();
    }
    return found;
}

void ClusterIdentity::switchTo(quint64 clusterId)
{
    m_id = clusterId;
    m_verified.clear();
    m_splitOff.clear();
    m_foreign.clear();
    for (const auto &[address, connections] : m_writeConnections)
        connections->forget();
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
