// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/peercertificatechecks.h"

#include "core/cluster/checkup.h"
#include "core/cluster/clusteranswers.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Returns the member's first peer URL with TLS that can lead to it from here; empty = there is none.
QUrl peerUrlToCheck(const Member &member, const ClusterState &state)
{
    // Behind a port-forward, a loopback address of the cluster would lead to a server on this computer.
    const bool isClusterLocal = std::ranges::any_of(state.members, [](const MemberState &one) {
        return !one.ownEndpoint.isEmpty() && !isNetworkAddress(one.ownEndpoint.toString());
    });
    for (const QString &text : member.peerUrls.mid(0, maxMemberUrls)) {
        QUrl url(text, QUrl::StrictMode);
        const bool hasHost = !url.host().isEmpty() && url.host() != u"0.0.0.0" && url.host() != u"::";
        if (url.scheme() == u"https" && url.port() > 0 && hasHost &&
            (isClusterLocal || isNetworkAddress(text)))
            return url;
    }
    return {};
}

} // namespace

PeerCertificateChecks::PeerCertificateChecks(Connect connect, ClusterState &state)
    : m_connect(std::move(connect))
    , m_state(state)
{
}

void PeerCertificateChecks::checkNewOutages()
{
    std::erase_if(m_checks, [this](const auto &check) {
        const MemberState *const member = m_state.find(check.first);
        return !member || member->isKnownToRun() || member->reach == MemberState::Reach::Hidden;
    });
    // While nobody answers, the cause is more likely the network of this computer.
    const bool canCheck = m_connect && std::ranges::any_of(m_state.members, &MemberState::isKnownToRun);
    for (MemberState &member : m_state.members) {
        const quint64 id = member.member.id;
        const auto former = m_checks.find(id);
        if (former == m_checks.end())
            member.expiredPeerCertificate.reset();
        // An expiry shows at a restart. The first check may have come before the new process.
        const bool isRunning = member.error && member.error->kind == ErrorKind::Timeout;
        const bool isDue = former == m_checks.end() || (isRunning && !former->second.wasRunning);
        if (!canCheck || !isDue || !member.isUnreachable() || member.expiredPeerCertificate)
            continue;
        const QUrl url = peerUrlToCheck(member.member, m_state);
        if (url.isEmpty() || m_state.graph().isConnected(id))
            continue;
        Check &check = m_checks[id];
        check.wasRunning = isRunning;
        check.call = m_connect(url).then(this, [this, id](const Result<CertificateDate> &expired) {
            if (MemberState *const owner = m_state.find(id); owner && expired)
                owner->expiredPeerCertificate = *expired;
            emit checked();
        });
    }
}

bool PeerCertificateChecks::isWaiting() const
{
    return std::ranges::any_of(m_checks, [](const auto &check) { return check.second.call.isActive(); });
}

} // namespace etcdscope
