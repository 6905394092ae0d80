// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusteranswers.h"

#include <QSet>
#include <QUrl>

// Turns the answers of a cluster into a ClusterState. Nothing here sends a request or reads the clock, so a
// test can write the answers by hand. `now` comes from steadyNow().

namespace etcdscope {

/// Brings `state` up to date. markForeignEndpoints() has to run first. It changes `answers` only for
/// bookkeeping: it marks requests as due, drops unneeded results, and remembers the leader.
void drawConclusions(ClusterState &state, ClusterAnswers &answers, const SessionRoutes &routes, qint64 now);

/// Adds the metrics from `address` to the member whose ID they contain. Returns that ID; 0 = no such member.
quint64 addScrapedMetrics(ClusterState &state, ClusterAnswers &answers, const QUrl &address,
                          Result<Metrics> metrics, qint64 now);

/// The addresses at which a new TLS connection is worth trying.
[[nodiscard]] QSet<QUrl> handshakeAddresses(const ClusterState &state, const ClusterAnswers &answers,
                                            const SessionRoutes &routes);

} // namespace etcdscope
