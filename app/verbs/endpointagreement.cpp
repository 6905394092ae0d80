// SPDX-License-Identifier: Apache-2.0
#include "app/verbs/endpointagreement.h"

#include "app/verbs/console.h"
#include "core/base/chained.h"
#include "core/base/foreachcall.h"
#include "core/net/endpointset.h"
#include "core/net/unixendpoint.h"
#include "core/session/link.h"

#include <QTimer>

#include <algorithm>
#include <utility>

namespace etcdscope {

EndpointAgreement::EndpointAgreement(Link &link, Console &console, qint64 connectTime)
    : m_link(link)
    , m_console(console)
{
    // The first status signs in.
    m_asking = chained<void>(
        link.maintenance()->status(), this, [this, connectTime](const Result<MemberStatus> &status) {
            if (!status)
                return answered<void>({});
            QTimer::singleShot(int(std::clamp<qint64>(2 * connectTime, 250, 2'000)), this,
                               &EndpointAgreement::finish);
            const QList<QUrl> urls = m_link.endpoints()->urls();
            return forEachCall(size_t(urls.size()), size_t(urls.size()), this,
                               [this, urls](size_t i) { return ask(urls[qsizetype(i)]); });
        });
    m_asking.then(this, [this](const Result<void> &) { finish(); });
}

Call<void> EndpointAgreement::ask(const QUrl &endpoint)
{
    return chained<void>(
        m_link.maintenance()->probe(endpoint), this, [this, endpoint](const Result<MemberStatus> &status) {
            if (!status && status.error().kind == ErrorKind::Unauthenticated)
                m_console.say(
                    tr("Warning: %1 does not accept the login of %2. It may be a different cluster.")
                        .arg(endpointText(endpoint), endpointText(m_link.endpoint())));
            if (!status)
                return answered<void>({});
            return m_link.members()->list(endpoint).transform(
                [this, endpoint, status](const Result<std::vector<Member>> &members) {
                    m_views[endpoint] = {*status, members ? *members : std::vector<Member>()};
                    compare();
                    return Result<void>();
                });
        });
}

void EndpointAgreement::compare()
{
    const auto own = m_views.find(m_link.endpoint());
    if (own == m_views.end())
        return;
    std::erase_if(m_views, [this, own](const auto &other) {
        if (!areDifferentClusters(own->second, other.second))
            return false;
        m_console.say(tr("Warning: %1 and %2 are different clusters. Keys are read from %1.")
                          .arg(endpointText(own->first), endpointText(other.first)));
        return true;
    });
}

void EndpointAgreement::finish()
{
    if (!std::exchange(m_isDone, true))
        emit done();
}

} // namespace etcdscope
