// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/usagenotes.h"

#include "core/analysis/usage/usagereport.h"
#include "core/analysis/usage/writerates.h"
#include "core/store/keystore.h"
#include "core/values/kubernetes/resourcepath.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

/// Returns a note if a large history was never compacted, or not for 75 minutes, which exceeds the hour
/// between etcd's periodic compactions. For a very large history, 15 minutes are enough.
std::optional<ClusterFinding> notCompactedNote(const UsageEvidence &evidence)
{
    constexpr qint64 minute = 60'000;
    constexpr qint64 mebibyte = 1024 * 1024;
    const qint64 kept = evidence.newest - evidence.oldest;
    if (evidence.oldest <= 0 || kept < 1'000)
        return std::nullopt;
    const UsageReport *const report = evidence.report;
    const bool isReportTrue = report && report->oldest.value >= evidence.oldest;
    const qint64 history = isReportTrue ? report->total.historyBytes() : 0;
    const bool fillsFile = isReportTrue && 3 * history >= report->fileBytes;
    const bool matters = kept >= 100'000 || (fillsFile && history >= 8 * mebibyte);
    const bool isVeryLarge = fillsFile && history >= 256 * mebibyte;
    const bool isLong = evidence.oldest == 1 || evidence.uncompactedFor >= (isVeryLarge ? 15 : 75) * minute;
    if (!matters || !isLong)
        return std::nullopt;
    return ClusterFinding{
        .kind = ClusterFinding::Kind::NotCompacted, .severity = Severity::Note, .figure = double(kept)};
}

using RateMeasure = double WriteRate::Rates::*;

/// Whether `folder` is just a common root such as /registry/: it has nearly all writes, and a busy subfolder.
bool isCommonRoot(const WriteRate &folder, const std::vector<WriteRate> &leaders, const WriteRate &total)
{
    return folder.now.writes >= 0.95 * total.now.writes &&
           std::ranges::any_of(leaders, [&folder](const WriteRate &one) {
               return one.isFolder && one.name.size() > folder.name.size() &&
                      one.name.startsWith(folder.name) && one.now.writes >= folder.now.writes / 10;
           });
}

/// Returns a note if one key or folder has over half of `measure`. A key must also reach the rate `least`,
/// and a folder ten times that rate.
std::optional<ClusterFinding> busyWriterBy(RateMeasure measure, double least,
                                           const std::vector<WriteRate> &leaders, const WriteRate &total,
                                           const QByteArrayList &apiServerPrefixes)
{
    constexpr qint64 lasting = 10'000; // the writer must have been active for this many milliseconds
    const WriteRate *deepest = nullptr;
    for (const WriteRate &one : leaders) {
        if (2 * (one.now.*measure) > total.now.*measure &&
            (!deepest ||
             std::pair(one.name.size(), !one.isFolder) > std::pair(deepest->name.size(), !deepest->isFolder)))
            deepest = &one;
    }
    if (!deepest || deepest->now.*measure < (deepest->isFolder ? 10 * least : least) ||
        deepest->last - deepest->since < lasting || deepest->current.writes < 0.1)
        return std::nullopt;
    // Do not report Lease folders or a common root: node heartbeats are most writes of a healthy Kubernetes.
    const std::optional<ResourcePath> path = ResourcePath::belowAny(apiServerPrefixes, deepest->name);
    if (deepest->isFolder && ((path && path->kind() == "Lease") || isCommonRoot(*deepest, leaders, total)))
        return std::nullopt;
    return ClusterFinding{.kind = ClusterFinding::Kind::BusyWriter,
                          .severity = Severity::Note,
                          .figure = deepest->now.*measure / total.now.*measure,
                          .key = deepest->name,
                          .isFolder = deepest->isFolder,
                          .rate = deepest->current.writes};
}

std::optional<ClusterFinding> busyWriterNote(const UsageEvidence &evidence)
{
    // The least bytes per second that get a note. This rate fills the default quota in two and a half days.
    constexpr double leastBytes = 10 * 1024;
    constexpr double leastWrites = 10;
    constexpr size_t enoughLeaders = 32; // enough for a busy key, its parent folders and their siblings
    if (!evidence.rates)
        return std::nullopt;
    const WriteRate total = evidence.rates->total(evidence.now);
    if (total.now.bytes < leastBytes && total.now.writes < leastWrites)
        return std::nullopt;
    const std::vector<WriteRate> leaders = evidence.rates->topWriters(enoughLeaders, evidence.now);
    const QByteArrayList &prefixes = evidence.report && evidence.report->isKubernetes
                                         ? evidence.report->apiServerPrefixes
                                         : usualApiServerPrefixes();
    if (auto note = busyWriterBy(&WriteRate::Rates::bytes, leastBytes, leaders, total, prefixes))
        return note;
    return busyWriterBy(&WriteRate::Rates::writes, leastWrites, leaders, total, prefixes);
}

/// Returns a note if the largest value is near etcd's default request limit. etcd does not report its real
/// limit, so a value above the default means that the limit was raised, and gets no note.
std::optional<ClusterFinding> largeValueNote(const UsageEvidence &evidence)
{
    if (!evidence.report || evidence.report->largestValues.empty())
        return std::nullopt;
    const qint64 limit = StoreFeatures().requestLimit;
    const UsageRow &largest = evidence.report->largestValues.front();
    if (largest.figures.currentBytes < limit * 3 / 4 || largest.figures.currentBytes > limit)
        return std::nullopt;
    return ClusterFinding{.kind = ClusterFinding::Kind::LargeValue,
                          .severity = Severity::Note,
                          .figure = double(largest.figures.currentBytes),
                          .key = largest.name};
}

} // namespace

std::vector<ClusterFinding> usageNotes(const UsageEvidence &evidence)
{
    std::vector<ClusterFinding> notes;
    for (const auto find : {notCompactedNote, busyWriterNote, largeValueNote}) {
        if (std::optional<ClusterFinding> note = find(evidence))
            notes.push_back(std::move(*note));
    }
    return notes;
}

} // namespace etcdscope
