// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/clustersources.h"

#include <QObject>
#include <QUrl>

#include <map>

namespace etcdscope {

/// Reads /metrics from the members of a cluster. The responses are large, so they are read less often while
/// the Cluster page is hidden. The arguments of the constructor are borrowed.
class MetricsPoller final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MetricsPoller)

public:
    MetricsPoller(const ClusterSources &sources, ClusterState &state, ClusterAnswers &answers);

    /// Reads the metrics of all members, whatever their age.
    void scrapeAll();
    /// Reads the metrics that are due while the Cluster page is hidden. `isStarting`: rates are still needed.
    void scrapeOutdatedMetrics(bool isStarting);
    /// Reads the metrics that were never read, or were marked as due by setting MetricsScrape::sentAt to 0.
    void scrapeUnreadOrMarkedDue();
    /// Metrics that came before their member was listed have been dropped. This makes them due again.
    void markDroppedMetricsDue();
    [[nodiscard]] bool isAsking() const;
    [[nodiscard]] std::map<QUrl, Error> errors() const;

signals:
    void scrapeFinished();
    /// Passes on the whole text of a member's /metrics, which is not stored.
    void metricsTextReceived(quint64 memberId, const QByteArray &text);

private:
    [[nodiscard]] QList<QUrl> updateAddresses();
    [[nodiscard]] qint64 metricsInterval(const MemberState *one, bool isStarting) const;
    void scrape(const QUrl &address);

    const ClusterSources &m_sources;
    ClusterState &m_state;
    ClusterAnswers &m_answers;
    std::map<QUrl, Call<Metrics>> m_calls;
};

} // namespace etcdscope
