// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/clustersources.h"

#include <QObject>
#include <QUrl>

#include <functional>
#include <map>
#include <vector>

namespace etcdscope {

/// Asks each address of a cluster for its status, a linearizable read and its member list, and writes the
/// answers to ClusterAnswers::probes. Each address is asked on its own, so a silent member delays nobody.
///
/// On a remote link, a timeout is not reported until the link is ruled out as its cause. The arguments of the
/// constructor are borrowed.
class StatusPoller final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StatusPoller)

public:
    StatusPoller(const ClusterSources &sources, const ClusterState &state, ClusterAnswers &answers);

    /// `isWatched`: the Cluster page is visible. Otherwise fewer addresses are polled, with a longer timeout.
    void setClusterPageVisible(bool isWatched) { m_isWatched = isWatched; }
    /// Requests the status at each address that is needed now. `isDue`, if given, narrows these down.
    void pollAddresses(const std::function<bool(const QUrl &)> &isDue = {});
    /// Like pollAddresses(), but only for addresses that are new, or have no current answer.
    void pollNewAddresses();
    /// Marks the requests that are late or overdue, and tries silent addresses again on new connections.
    void checkDeadlines();

signals:
    /// An answer differs from the former one in a way that may change the verdict.
    void memberStatusChanged();
    /// An address of a known member has stopped answering. The member may have been removed.
    void memberStoppedAnswering();

private:
    struct Calls
    {
        Call<MemberStatus> status;
        Call<void> read;
        Call<std::vector<Member>> listing;
    };

    // How long a status request may stay unanswered, in milliseconds.
    static constexpr int longestSilence = 1'400;
    static constexpr int longestUnwatchedSilence = 3'000; // while the Cluster page is hidden; avoids alerts

    [[nodiscard]] bool isPolledWhileHidden(const QUrl &address) const;
    void requestStatus(const QUrl &address);
    void storeStatus(const QUrl &address, Result<MemberStatus> status, double roundTrip);
    void sendTestReadIfDue(const QUrl &address, EndpointProbe &probe);
    void checkMemberListAt(const QUrl &address, EndpointProbe &probe);
    void markOverdueRequests();
    [[nodiscard]] qint64 extraTimeoutForRemoteLink() const;
    void reconnect(const QUrl &address, EndpointProbe &probe);
    void retrySilent();
    void deferErrorsOfRemoteLink();
    void checkDeferredError(const QUrl &address, EndpointProbe &probe);
    void markLateAndSilent();

    const ClusterSources &m_sources;
    const ClusterState &m_state;
    ClusterAnswers &m_answers;
    std::map<QUrl, Calls> m_calls; // callbacks refer to m_answers.probes, so erase from both together
    bool m_isWatched = false;
    bool m_wasCutOff = false; // no address answered at the last check
};

} // namespace etcdscope
