// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/peercertificatechecks.h"

#include "core/base/steadytime.h"
#include "core/cluster/health/checkup.h"
#include "core/cluster/health/polling/clusteranswers.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

bool answersAtOwnLocalAddress(const MemberState &member)
{
    return !member.ownEndpoint.isEmpty() && !isNetworkAddress(member.ownEndpoint.toString());
}

/// Returns the member's first https peer URL that can lead to it from this computer; empty = there is none.
/// A loopback peer URL is used only if the cluster runs on this computer. Behind a port-forward, it would
/// lead to an unrelated local server.
QUrl peerUrlToCheck(const MemberState &member, bool isClusterLocal)
{
    for (const QString &text : member.member.peerUrls.mid(0, maxMemberUrls)) {
        QUrl url(text, QUrl::StrictMode);
        const bool hasHost = !url.host().isEmpty() && !isWildcardAddress(text);
        const bool isTlsAddress = url.scheme() == u"https" && url.port() > 0 && hasHost;
        if (isTlsAddress && (isClusterLocal || isNetworkAddress(text)))
            return url;
    }
    return {};
}

bool hasExpiringPeerCertificate(const MemberState &member)
{
    return member.peerCertificate &&
           member.peerCertificate->end < QDateTime::currentDateTimeUtc().addDays(30);
}

} // namespace

PeerCertificateChecks::PeerCertificateChecks(Connect connect, ClusterState &state)
    : m_connect(std::move(connect))
    , m_state(state)
{
}

void PeerCertificateChecks::checkDueMembers()
{
    std::erase_if(m_checks, [this](const auto &check) { return !m_state.find(check.first); });
    // Check nothing while no member answers, because this computer's network is then the likelier cause.
    if (!m_connect || std::ranges::none_of(m_state.members, &MemberState::isKnownToRun))
        return;
    m_isClusterLocal = m_isClusterLocal || std::ranges::any_of(m_state.members, answersAtOwnLocalAddress);
    for (const MemberState &member : m_state.members) {
        const quint64 id = member.member.id;
        if (member.reach == MemberState::Reach::Asking || member.member.name.isEmpty())
            continue;
        Check &check = m_checks[id];
        // A client port that changes from refusing connections to timing out means a restart, which is when
        // an expired peer certificate takes effect.
        const auto silence =
            member.error && !member.isKnownToRun() ? std::optional(member.error->kind) : std::nullopt;
        const qint64 minutes = member.hasExpiredPeerCertificate()                      ? 1
                               : check.hasFailed || hasExpiringPeerCertificate(member) ? 10
                                                                                       : 60;
        if (check.time != 0 && silence == check.silence &&
            steadyNow() - check.time < minutes * DiskTrend::slowDiskWindowMilliseconds())
            continue;
        const QUrl url = peerUrlToCheck(member, m_isClusterLocal);
        if (url.isEmpty())
            continue;
        check.time = steadyNow();
        check.silence = silence;
        check.call = m_connect(url).then(this, [this, id](const Result<CertificateDate> &seen) {
            if (MemberState *const owner = m_state.find(id); owner && seen)
                owner->peerCertificate = *seen;
            m_checks[id].hasFailed = !seen && seen.error().kind == ErrorKind::Network;
            emit peerCertificateChecked();
        });
    }
}

void PeerCertificateChecks::markExpiringDue()
{
    for (const MemberState &member : m_state.members) {
        if (hasExpiringPeerCertificate(member))
            m_checks[member.member.id].time = 0;
    }
}

bool PeerCertificateChecks::isWaiting() const
{
    return std::ranges::any_of(m_checks, [](const auto &check) { return check.second.call.isActive(); });
}

} // namespace etcdscope
