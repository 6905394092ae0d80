// SPDX-License-Identifier: Apache-2.0
#include "app/cli/endpointagreement.h"

#include "app/cli/console.h"
#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/client/net/endpoints/endpointset.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/session/link.h"

#include <QTimer>

#include <algorithm>
#include <utility>

namespace etcdscope {

EndpointAgreement::EndpointAgreement(Link &link, Console &console, qint64 connectTime)
    : m_link(link)
    , m_console(console)
{
    // Request the status of the current endpoint first, because that call also signs in.
    m_asking = chained<void>(
        link.maintenance()->status(), this, [this, connectTime](const Result<MemberStatus> &status) {
            if (!status)
                return answered<void>({});
            m_first = *status;
            QTimer::singleShot(int(std::clamp<qint64>(2 * connectTime, 250, 2'000)), this,
                               &EndpointAgreement::signInAtSilentEndpoints);
            const QList<QUrl> urls = m_link.endpoints()->urls();
            return forEachCall(size_t(urls.size()), size_t(urls.size()), this,
                               [this, urls](size_t i) { return probeEndpoint(urls[qsizetype(i)]); });
        });
    m_asking.then(this, [this](const Result<void> &) { finishEndpointCheck(); });
}

Call<void> EndpointAgreement::probeEndpoint(const QUrl &endpoint, bool isRepeated)
{
    return chained<void>(
        m_link.maintenance()->probe(endpoint), this,
        [this, endpoint, isRepeated](const Result<MemberStatus> &status) {
            const bool isRefused = !status && status.error().kind == ErrorKind::Unauthenticated;
            // The auth token may just have been replaced. status() waits for the new one, so retry after it.
            if (isRefused && !isRepeated)
                return chained<void>(
                    m_link.maintenance()->status(), this,
                    [this, endpoint](const Result<MemberStatus> &) { return probeEndpoint(endpoint, true); });
            if (isRefused && endpoint != m_link.endpoint())
                refuseEndpoint(endpoint, false);
            if (!status)
                return answered<void>({});
            const auto take = [this, endpoint, status](const Result<std::vector<Member>> &members) {
                m_views[endpoint] = {*status, members ? *members : std::vector<Member>()};
                compareEndpoints();
                const bool mayBeTwin = endpoint != m_link.endpoint() && status->memberId == m_first.memberId;
                return mayBeTwin ? checkSameServer(endpoint, status->raftIndex) : answered<void>({});
            };
            return chained<void>(m_link.members()->list(endpoint), this, take);
        });
}

/// etcd can let a call with another cluster's token wait for ever, so that its endpoint seems silent.
void EndpointAgreement::signInAtSilentEndpoints()
{
    QList<QUrl> urls = m_link.endpoints()->urls();
    urls.removeIf([this](const QUrl &url) { return m_isDone || m_views.contains(url); });
    m_signingIn = forEachCall(size_t(urls.size()), size_t(urls.size()), this, [this, urls](size_t i) {
        const QUrl &url = urls[qsizetype(i)];
        return m_link.maintenance()->clusterIdBySignIn(url).transform([this, url](const Result<quint64> &id) {
            if (id ? *id != 0 && *id != m_first.clusterId : id.error().kind == ErrorKind::Unauthenticated)
                refuseEndpoint(url, bool(id));
            return Result<void>();
        });
    });
    m_signingIn.then(this, [this](const Result<void> &) { finishEndpointCheck(); });
    QTimer::singleShot(2'000, this, &EndpointAgreement::finishEndpointCheck);
}

/// Fails if `endpoint` is a separate server with the current server's member ID, as identical flags can
/// cause. The same server would report a `raftIndex` between its indexes before and after the probe.
Call<void> EndpointAgreement::checkSameServer(const QUrl &endpoint, qint64 raftIndex)
{
    return withoutValue(m_link.maintenance()->status(),
                        [this, endpoint, raftIndex](const MemberStatus &after) {
                            if (after.memberId == m_first.memberId &&
                                (raftIndex < m_first.raftIndex || raftIndex > after.raftIndex))
                                refuseEndpoint(endpoint);
                        });
}

void EndpointAgreement::compareEndpoints()
{
    const auto own = m_views.find(m_link.endpoint());
    for (const auto &[endpoint, view] : m_views) {
        if (own != m_views.end() && areDifferentClusters(own->second, view))
            refuseEndpoint(endpoint);
    }
}

void EndpointAgreement::refuseEndpoint(const QUrl &endpoint, bool isCertain)
{
    m_hasFailed = true;
    const QString cause = isCertain
                              ? tr("%1 and %2 are different clusters.")
                              : tr("%2 does not accept the login of %1. It may be a different cluster.");
    m_console.fail(cause.arg(endpointText(m_link.endpoint()), endpointText(endpoint)) + u' ' +
                   tr("Give only the endpoints of one cluster."));
}

void EndpointAgreement::finishEndpointCheck()
{
    if (!m_hasFailed && !std::exchange(m_isDone, true))
        emit endpointCheckFinished();
}

} // namespace etcdscope
