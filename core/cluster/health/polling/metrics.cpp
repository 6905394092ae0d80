// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/polling/metrics.h"

#include <QHash>
#include <QList>

#include <algorithm>
#include <cmath>

namespace etcdscope {

namespace {

QByteArrayView labelOf(QByteArrayView labels, QByteArrayView nameAndQuote)
{
    const qsizetype at = labels.indexOf(nameAndQuote);
    const QByteArrayView rest = at < 0 ? QByteArrayView() : labels.sliced(at + nameAndQuote.size());
    return rest.first(std::max<qsizetype>(rest.indexOf('"'), 0));
}

void addToMethod(std::map<QByteArray, double> &counts, QByteArrayView method, double value)
{
    constexpr size_t mostMethods = 100;
    constexpr qsizetype longestMethod = 64;
    if (!method.isEmpty() && method.size() <= longestMethod && counts.size() < mostMethods)
        counts[method.toByteArray()] += value;
}

void takeCalls(Metrics &metrics, bool isHandled, QByteArrayView labels, double value)
{
    static const QList<QByteArrayView> faults{"Unknown",         "FailedPrecondition", "ResourceExhausted",
                                              "Internal",        "Unavailable",        "DataLoss",
                                              "DeadlineExceeded"};
    if (labelOf(labels, "grpc_type=\"") != "unary") { // older servers count a closed watch as a fault
        metrics.streams += isHandled ? -value : value;
    } else if (isHandled) {
        metrics.calls += value;
        const QByteArrayView code = labelOf(labels, "grpc_code=\"");
        const QByteArrayView method = labelOf(labels, "grpc_method=\"");
        // This only says that authentication is off. The Access page finds that out by signing in.
        const bool isAuthProbe = code == "FailedPrecondition" && method == "Authenticate";
        const bool isFault = faults.contains(code) && !isAuthProbe;
        const bool isRejectedWrite = code == "InvalidArgument" && (method == "Put" || method == "Txn");
        metrics.failedCalls += isFault ? value : 0;
        metrics.rejectedWrites += isRejectedWrite ? value : 0;
        addToMethod(metrics.callsByMethod, method, value);
        if (isFault || isRejectedWrite)
            addToMethod(metrics.failuresByMethod, method, value);
    }
}

void takeMetric(Metrics &metrics, QByteArrayView name, QByteArrayView labels, QByteArrayView number)
{
    static const QHash<QByteArrayView, double Metrics::*> plain{
        {"etcd_server_is_learner", &Metrics::isLearner},
        {"etcd_server_has_leader", &Metrics::hasLeader},
        {"etcd_server_is_leader", &Metrics::isLeader},
        {"etcd_mvcc_db_total_size_in_bytes", &Metrics::databaseSize},
        {"etcd_mvcc_db_total_size_in_use_in_bytes", &Metrics::databaseInUse},
        {"process_start_time_seconds", &Metrics::startTime},
        {"process_resident_memory_bytes", &Metrics::memory},
        {"etcd_debugging_mvcc_watcher_total", &Metrics::watchers},
        {"etcd_debugging_mvcc_slow_watcher_total", &Metrics::slowWatchers},
        {"process_open_fds", &Metrics::openFiles},
        {"process_max_fds", &Metrics::maxOpenFiles},
        {"etcd_disk_defrag_inflight", &Metrics::isDefragmenting},
        {"etcd_server_quota_backend_bytes", &Metrics::quota},
        {"etcd_server_proposals_committed_total", &Metrics::committed},
        {"etcd_server_proposals_applied_total", &Metrics::applied},
        {"etcd_server_proposals_pending", &Metrics::pending},
        {"etcd_server_proposals_failed_total", &Metrics::failedProposals},
        {"etcd_server_leader_changes_seen_total", &Metrics::leaderChanges},
        {"etcd_network_client_grpc_sent_bytes_total", &Metrics::sentBytes},
        {"etcd_network_client_grpc_received_bytes_total", &Metrics::receivedBytes}};
    static const QHash<QByteArrayView, Histogram Metrics::*> histograms{
        {"etcd_disk_wal_fsync_duration_seconds_bucket", &Metrics::logSync},
        {"etcd_disk_backend_commit_duration_seconds_bucket", &Metrics::commit},
        {"etcd_network_peer_round_trip_time_seconds_bucket", &Metrics::peerRoundTrip}};
    static const QHash<QByteArrayView, Histogram Metrics::*> sums{
        {"etcd_disk_wal_fsync_duration_seconds_sum", &Metrics::logSync},
        {"etcd_disk_backend_commit_duration_seconds_sum", &Metrics::commit},
        {"etcd_network_peer_round_trip_time_seconds_sum", &Metrics::peerRoundTrip}};
    static const QHash<QByteArrayView, std::pair<QByteArrayView, double PeerCounters::*>> ofPeer{
        {"etcd_network_active_peers", {"Remote=\"", &PeerCounters::active}},
        {"etcd_network_disconnected_peers_total", {"Remote=\"", &PeerCounters::losses}},
        {"etcd_network_peer_sent_bytes_total", {"To=\"", &PeerCounters::sentBytes}},
        {"etcd_network_peer_received_bytes_total", {"From=\"", &PeerCounters::receivedBytes}}};
    constexpr double largest = 1e18;
    constexpr size_t mostBuckets = 100;
    constexpr size_t mostPeers = 100;
    const double value = number == "0" ? 0 : number.toDouble();
    if (!(value >= 0 && value < largest))
        return;
    if (const auto histogram = histograms.value(name)) {
        const QByteArrayView text = labelOf(labels, "le=\"");
        const double bound = text == "+Inf" ? qInf() : text.toDouble();
        if (!(bound > 0) || (metrics.*histogram).buckets.size() >= mostBuckets)
            return;
        (metrics.*histogram).buckets[bound] += value;
        if (histogram == &Metrics::peerRoundTrip && metrics.roundTripTo.size() < mostPeers)
            metrics.roundTripTo[labelOf(labels, "To=\"").toULongLong(nullptr, 16)].buckets[bound] += value;
    } else if (value == 0) {
        return;
    } else if (const auto summed = sums.value(name)) {
        (metrics.*summed).sum += value;
        if (summed == &Metrics::peerRoundTrip && metrics.roundTripTo.size() < mostPeers)
            metrics.roundTripTo[labelOf(labels, "To=\"").toULongLong(nullptr, 16)].sum += value;
    } else if (const auto field = plain.value(name)) {
        metrics.*field += value;
    } else if (name == "grpc_server_handled_total" || name == "grpc_server_started_total") {
        takeCalls(metrics, name == "grpc_server_handled_total", labels, value);
    } else if (name.startsWith("grpc_server_msg_") && labelOf(labels, "grpc_type=\"") != "unary") {
        // Newer servers count the end of a stream as a received message. Each renewal has one answer.
        if (const QByteArrayView method = labelOf(labels, "grpc_method=\"");
            name.endsWith(method == "LeaseKeepAlive" ? "_sent_total" : "_received_total"))
            addToMethod(metrics.otherRequests, method, value);
    } else if (name == "etcd_http_received_total") {
        metrics.calls += value;
        addToMethod(metrics.otherRequests, QByteArray("v2 ").append(labelOf(labels, "method=\"")), value);
    } else if (name == "etcd_http_failed_total" && labelOf(labels, "code=\"").startsWith('5')) {
        metrics.failedCalls += value;
    } else if (name == "etcd_server_id") {
        metrics.memberId = labelOf(labels, "server_id=\"").toULongLong(nullptr, 16);
    } else if (name == "etcd_cluster_version") {
        const QByteArrayView version = labelOf(labels, "cluster_version=\"");
        metrics.clusterVersion =
            std::max(metrics.clusterVersion, QVersionNumber::fromString(QLatin1String(version)));
    } else if (const auto counter = ofPeer.find(name); counter != ofPeer.end()) {
        const quint64 id = labelOf(labels, counter->first).toULongLong(nullptr, 16);
        if (id == 0 && counter->second == &PeerCounters::receivedBytes)
            metrics.heartbeatBytes += value;
        else if (id != 0 && metrics.peers.size() < mostPeers)
            metrics.peers[id].*counter->second += value;
    }
}

struct Percentile
{
    double lowest = qQNaN();
    double estimate = qQNaN();
};

/// The percentile is the value at one rank. The sum limits it from below if all other values are as high as
/// their buckets and ranks allow, and from above if they are as low.
Percentile percentileBetween(const Histogram &before, const Histogram &now)
{
    const auto countOf = [&before](const auto &bucket) {
        const auto earlier = before.buckets.find(bucket.first);
        return bucket.second - (earlier == before.buckets.end() ? 0 : earlier->second);
    };
    const double exactRank = now.buckets.empty() ? 0 : countOf(*now.buckets.rbegin()) * 99 / 100;
    const double rank = std::ceil(exactRank);
    Percentile result;
    double highest = 0;
    double countUpToRank = 1; // in the percentile's bucket
    double countFromRank = 1; // likewise
    double maxOfOthers = 0;   // the sum without those up to the rank
    double minOfOthers = 0;   // the sum without those from the rank on
    double lower = 0;
    double below = 0;
    for (const auto &bucket : now.buckets) {
        const double upper = bucket.first;
        const double count = countOf(bucket);
        const bool hasRank = below < rank && rank <= count;
        if (hasRank) {
            const double share = (exactRank - below) / (count - below);
            result = {lower, qIsInf(upper) ? lower : lower + (upper - lower) * share};
            highest = upper;
            countUpToRank = rank - below;
            countFromRank = count - rank + 1;
        }
        if (const double others = count - (hasRank ? rank : below); others > 0)
            maxOfOthers += others * upper;
        minOfOthers += ((hasRank ? rank - 1 : count) - below) * lower;
        lower = upper;
        below = count;
    }
    if (const double sum = now.sum - before.sum; sum > 0 && !qIsNaN(result.lowest)) {
        result.lowest = std::max(result.lowest, std::min((sum - maxOfOthers) / countUpToRank, highest));
        result.estimate =
            std::max(result.lowest, std::min(result.estimate, (sum - minOfOthers) / countFromRank));
    }
    return result;
}

} // namespace

PeerCounters Metrics::peer(quint64 id) const
{
    const auto found = peers.find(id);
    return found == peers.end() ? PeerCounters() : found->second;
}

size_t Metrics::activePeerCount() const
{
    return size_t(std::ranges::count_if(peers, [](const auto &one) { return one.second.active > 0; }));
}

double Metrics::linkChanges() const
{
    double changes = 0;
    for (const auto &[id, counters] : peers)
        changes += counters.active + 2 * counters.losses;
    return changes;
}

std::optional<MetricSample> splitMetricLine(QByteArrayView line)
{
    const qsizetype brace = line.indexOf('{');
    const qsizetype blank = line.indexOf(' ', brace < 0 ? 0 : std::max(line.lastIndexOf('}'), brace));
    if (line.startsWith('#') || blank < 0)
        return std::nullopt;
    const QByteArrayView name = line.first(brace < 0 ? blank : brace);
    const qsizetype timestamp = line.indexOf(' ', blank + 1);
    return MetricSample{.name = name,
                        .labels = line.first(blank).sliced(name.size()),
                        .number = line.first(timestamp < 0 ? line.size() : timestamp).sliced(blank + 1)};
}

std::optional<Metrics> parseMetrics(QByteArrayView text)
{
    Metrics metrics;
    bool isOfEtcd = false;
    // A last line without its end may have been cut.
    for (qsizetype end = text.indexOf('\n'); end >= 0;
         text = text.sliced(end + 1), end = text.indexOf('\n')) {
        if (const std::optional<MetricSample> sample = splitMetricLine(text.first(end))) {
            isOfEtcd = isOfEtcd || sample->name == "etcd_server_has_leader";
            takeMetric(metrics, sample->name, sample->labels, sample->number);
        }
    }
    return isOfEtcd ? std::optional(metrics) : std::nullopt;
}

double percentile99(const Histogram &before, const Histogram &now)
{
    return percentileBetween(before, now).estimate;
}

double provenPercentile99(const Histogram &before, const Histogram &now)
{
    return percentileBetween(before, now).lowest;
}

double countNearOrAbove(const Histogram &before, const Histogram &now, double limit)
{
    if (now.buckets.empty())
        return 0;
    const double bound = std::ranges::min_element(now.buckets, {}, [limit](const auto &bucket) {
                             return std::abs(bucket.first - limit);
                         })->first;
    const auto above = [bound](const Histogram &histogram) {
        const auto &counts = histogram.buckets;
        return counts.contains(bound) ? counts.rbegin()->second - counts.at(bound) : 0;
    };
    return above(now) - above(before);
}

std::optional<QList<QUrl>> parseMetricsUrls(const QString &text)
{
    QList<QUrl> urls;
    for (const QString &word : QString(text).replace(u',', u' ').split(u' ', Qt::SkipEmptyParts)) {
        const QUrl url(word.contains(u"://") ? word : QLatin1String("http://") + word);
        if ((url.scheme() != u"http" && url.scheme() != u"https") || url.host().isEmpty() ||
            !url.userInfo().isEmpty() || url.hasQuery())
            return std::nullopt;
        urls += url;
    }
    return urls;
}

} // namespace etcdscope
