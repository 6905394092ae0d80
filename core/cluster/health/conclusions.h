// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/clusteranswers.h"

#include <QSet>
#include <QUrl>

// Turns the answers of a cluster into a ClusterState. Nothing here sends a request or reads the clock, so a
// test can write the answers by hand. `now` comes from steadyNow().

namespace etcdscope {

/// Updates `state` from `answers`. Call markForeignEndpoints() first. `answers` is changed only for
/// bookkeeping: requests are marked as due, unneeded results are dropped, and the leader is remembered.
void drawConclusions(ClusterState &state, ClusterAnswers &answers, const SessionRoutes &routes, qint64 now);

/// Adds the metrics from `address` to the member whose ID they contain. Returns that ID; 0 = no such member.
quint64 addScrapedMetrics(ClusterState &state, ClusterAnswers &answers, const QUrl &address,
                          Result<Metrics> metrics, qint64 now);

[[nodiscard]] QSet<QUrl> handshakeAddresses(const ClusterState &state, const ClusterAnswers &answers,
                                            const SessionRoutes &routes);

} // namespace etcdscope
