// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/peercertificatechecks.h"

#include "core/cluster/checkup.h"
#include "core/cluster/clusteranswers.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Returns the member's first https peer URL that can lead to it from this computer; empty = there is none.
QUrl peerUrlToCheck(const Member &member, const ClusterState &state)
{
    // A loopback peer URL is used only if the cluster runs on this computer. Behind a port-forward, it would
    // lead to an unrelated local server.
    const bool isClusterLocal = std::ranges::any_of(state.members, [](const MemberState &one) {
        return !one.ownEndpoint.isEmpty() && !isNetworkAddress(one.ownEndpoint.toString());
    });
    for (const QString &text : member.peerUrls.mid(0, maxMemberUrls)) {
        QUrl url(text, QUrl::StrictMode);
        const bool hasHost = !url.host().isEmpty() && url.host() != u"0.0.0.0" && url.host() != u"::";
        const bool isTlsAddress = url.scheme() == u"https" && url.port() > 0 && hasHost;
        if (isTlsAddress && (isClusterLocal || isNetworkAddress(text)))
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
    // Check nothing while no member answers, because this computer's network is then the likelier cause.
    const bool canCheck = m_connect && std::ranges::any_of(m_state.members, &MemberState::isKnownToRun);
    for (MemberState &member : m_state.members) {
        const quint64 id = member.member.id;
        const auto former = m_checks.find(id);
        if (former == m_checks.end())
            member.expiredPeerCertificate.reset();
        // Check again when the client port changes from refusing connections to timing out. That means a
        // restart, which is when an expired peer certificate takes effect.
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
            emit peerCertificateChecked();
        });
    }
}

bool PeerCertificateChecks::isWaiting() const
{
    return std::ranges::any_of(m_checks, [](const auto &check) { return check.second.call.isActive(); });
}

} // namespace etcdscope
