// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusteranswers.h"

#include <QSet>
#include <QUrl>

// Turns the answers of a cluster into a ClusterState. Nothing here sends a request or reads the clock, so a
// test can write the answers by hand. `now` is as steadyNow().

namespace etcdscope {

/// Brings `state` up to date. markForeignEndpoints() has to run first. `answers` changes only where a request
/// has become due or a result is no longer needed.
void drawConclusions(ClusterState &state, ClusterAnswers &answers, const SessionRoutes &routes, qint64 now);

/// Gives the metrics that came from `address` to the member that they name. Returns its ID; 0 = none.
quint64 addScrapedMetrics(ClusterState &state, ClusterAnswers &answers, const QUrl &address,
                          Result<Metrics> metrics, qint64 now);

/// The addresses at which a new TLS connection is worth trying.
[[nodiscard]] QSet<QUrl> handshakeAddresses(const ClusterState &state, const ClusterAnswers &answers,
                                            const SessionRoutes &routes);

} // namespace etcdscope
