// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QList>
#include <QUrl>
#include <QVersionNumber>

#include <map>
#include <optional>

namespace etcdscope {

/// A Prometheus histogram of durations, in seconds.
struct Histogram
{
    std::map<double, double> buckets = {}; ///< for each upper bound, how many values were not above it
    double sum = 0;                        ///< of all values; 0 = not said
};

/// What a member counts of its connection to one peer.
struct PeerCounters
{
    double active = 0; ///< 0 = not connected; it can be 2, see peerconnection.h
    double losses = 0; ///< how often the connection was lost
    double sentBytes = 0;
    double receivedBytes = 0; ///< between two followers this grows only during elections
};

/// How far a member's clock is ahead of this computer's, in seconds. A Date header gives only a range.
struct ClockOffset
{
    double least = 0;
    double most = 0;
};

/// What the board takes from one answer of /metrics. Counters count from the member's start.
struct Metrics
{
    quint64 memberId = 0; ///< 0 = not said
    double isLearner = 0; ///< 1 = it is
    double hasLeader = 0; ///< 1 = it has
    double isLeader = 0;  ///< 1 = it is
    double startTime = 0;
    qint64 date = 0; ///< the answer's Date header, in seconds since 1970; 0 = it has none
    std::optional<ClockOffset> clock = {}; ///< follows from `date` and the time of the request
    double calls = 0;                      ///< without streams
    double failedCalls = 0;                ///< by a fault of the server, as etcd's alert rules count them
    double rejectedWrites = 0;             ///< Put and Txn calls that were invalid, for example too large
    double streams = 0;                    ///< open now
    double quota = 0;
    double databaseSize = 0;
    double databaseInUse = 0;
    double committed = 0;
    double applied = 0;
    double pending = 0;
    double failedProposals = 0;
    double leaderChanges = 0;
    double sentBytes = 0;
    double receivedBytes = 0;
    double heartbeatBytes = 0; ///< received over all links together; a heartbeat does not name its sender
    double memory = 0;
    double watchers = 0;
    double slowWatchers = 0; ///< those that have not been sent the newest changes
    double openFiles = 0;
    double maxOpenFiles = 0;
    double isDefragmenting = 0;                 ///< 1 = it is
    std::map<QByteArray, double> callsByMethod; ///< the gRPC calls of `calls`, such as "Put" or "LeaseGrant"
    std::map<QByteArray, double> failuresByMethod; ///< those of them in `failedCalls` or `rejectedWrites`
    /// The requests that are no gRPC calls: messages on streams, such as "LeaseKeepAlive", and "v2 GET".
    std::map<QByteArray, double> otherRequests;
    Histogram logSync;
    Histogram commit;
    Histogram peerRoundTrip; ///< to all peers together
    std::map<quint64, Histogram> roundTripTo;
    std::map<quint64, PeerCounters> peers;
    QVersionNumber
        clusterVersion; ///< the version that the members have agreed on, such as 3.5; null = not said
    QByteArray text;    ///< the whole answer; set only by ClusterSources::fetchMetrics, and never stored

    /// All zero for a peer that the metrics do not name.
    [[nodiscard]] PeerCounters peer(quint64 id) const;
    [[nodiscard]] size_t activePeerCount() const;
    /// A number that grows whenever a peer connects or is lost.
    [[nodiscard]] double linkChanges() const;
};

/// One line of Prometheus' text format. The views point into that line.
struct MetricSample
{
    QByteArrayView name = {};
    QByteArrayView labels = {}; ///< with their braces; may be empty
    QByteArrayView number = {};
};

/// Returns std::nullopt for a comment, and for a line without a value.
[[nodiscard]] std::optional<MetricSample> splitMetricLine(QByteArrayView line);

/// Reads Prometheus' text format. Returns std::nullopt if the text has no metrics of an etcd server. May be
/// called on any thread.
[[nodiscard]] std::optional<Metrics> parseMetrics(QByteArrayView text);

/// Estimates the 99th percentile of the values that were counted between two answers, as Prometheus'
/// histogram_quantile() does, but within the range that their sum allows. NaN if there were none.
[[nodiscard]] double percentile99(const Histogram &before, const Histogram &now);
/// The lowest value that this percentile can have. Findings use it, because an estimate can be twice too
/// high.
[[nodiscard]] double provenPercentile99(const Histogram &before, const Histogram &now);
/// How many of those values were above the bound that is nearest to `limit`.
[[nodiscard]] double countNearOrAbove(const Histogram &before, const Histogram &now, double limit);

/// Reads URLs of metrics, with blanks or commas between them. The default scheme is http. Empty if one is no
/// such URL, or has a user or a query: the text is stored, so it must not have a password.
[[nodiscard]] std::optional<QList<QUrl>> parseMetricsUrls(const QString &text);

} // namespace etcdscope
