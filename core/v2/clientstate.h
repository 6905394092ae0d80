// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/firstanswer.h"
#include "core/net/clusteridentity.h"
#include "core/v2/exchange.h"

#include <QPointer>

namespace etcdscope::v2 {

/// What the requests of one client share: the networks, the endpoints and the login.
class ClientState final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClientState)

public:
    ClientState(NetworkAccess &calls, NetworkAccess &polls, EndpointSet endpoints);
    ~ClientState() override;

    void setAuthorization(const QByteArray &header);

    /// False if an answer with this cluster ID must not be used.
    [[nodiscard]] bool verify(const QUrl &endpoint, quint64 id) const
    {
        return !identity || id == 0 || identity->verify(endpoint, id);
    }
    /// Notes that `endpoint` works.
    void answered(const QUrl &endpoint, const Headers &headers);
    /// Notes that an exchange with `endpoint` failed. Another endpoint is chosen if that may help. Returns
    /// the error as the caller has to see it, for instance PermissionDenied when the login is known to be
    /// right.
    [[nodiscard]] Error failed(const QUrl &endpoint, Error error);

    /// It is not known yet whether the endpoint in use answers. Requests wait for chosen().
    [[nodiscard]] bool isInDoubt() const { return m_isInDoubt && route.endpoints.size() > 1; }
    void doubt() { m_isInDoubt = true; }
    /// Looks for an endpoint that answers, see askInTurn(). Ends with chosen().
    void choose();

    /// Raises `newestIndex`. The indexes of another cluster start anew.
    void noteIndex(quint64 id, qint64 index);

    NetworkAccess &calls;
    NetworkAccess &polls;
    Route route;
    QPointer<ClusterIdentity> identity;
    qint64 newestIndex = 0; ///< that this client has written or read
    bool hasQuorumReads = false;
    std::function<Call<void>()> prepare; ///< see Client::setPreparation()

signals:
    void endpointChanged();
    /// Without an error, some endpoint answers and is in use now. When none answered, this is the error of
    /// the first endpoint that was asked.
    void chosen(const std::optional<etcdscope::Error> &error);

private:
    [[nodiscard]] Call<bool> isServing(const QUrl &endpoint);

    Call<FirstAnswer<bool>> m_choice;
    quint64 m_indexedCluster = 0; ///< that `newestIndex` belongs to
    bool m_isInDoubt = false;
    bool m_wasLetIn = false; ///< the server has taken the present login
};

} // namespace etcdscope::v2
