// SPDX-License-Identifier: Apache-2.0
// The words for what fills a database.

#include "core/cluster/clusterstate.h"
#include "core/cluster/findings.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"

#include <QLocale>
#include <QString>
#include <QtGlobal>

#include <algorithm>
#include <chrono>
#include <optional>

namespace etcdscope {

QString FindingText::timeLeft(double seconds)
{
    const double minutes = seconds / 60;
    const qint64 step = minutes < 20      ? 1
                        : minutes < 60    ? 5
                        : minutes < 180   ? 30
                        : minutes < 2'880 ? 60
                                          : 1'440;
    return formatDuration(std::chrono::minutes(std::max<qint64>(qRound64(minutes / double(step)), 1) * step));
}

std::optional<Destination> FindingText::destination() const
{
    switch (step) {
    case Step::ShowUsage:
        return ToUsage();
    case Step::Compact:
        return ToCluster{ToCluster::Task::Compact};
    case Step::Defragment:
        return ToCluster{ToCluster::Task::Defragment};
    case Step::Recover:
        return ToCluster{ToCluster::Task::Recover};
    case Step::Watch:
        return ToWatch{.item = finding.key, .isFolder = finding.isFolder};
    case Step::OpenKey:
        return ToKey{finding.key};
    default:
        return std::nullopt;
    }
}

/// Empty for other findings.
FindingText FindingText::ofUsage(const ClusterFinding &finding, const ClusterState &state)
{
    // A report may name no keys.
    const QString subject = !finding.key.isEmpty() ? shortName(finding.key)
                            : finding.isFolder     ? tr("The folder", "begins a sentence")
                                                   : tr("The key", "begins a sentence");
    switch (finding.kind) {
    case ClusterFinding::Kind::FillsUp:
        return {.headline = tr("The database of %1 will be full in about %2.")
                                .arg(MemberText::name(state, finding.memberId), timeLeft(finding.figure)),
                .advice = tr("It grows by %1 a second. At the quota, etcd refuses new data. Find what is "
                             "written, and stop it or compact.")
                              .arg(formatSize(qRound64(finding.rate))),
                .step = Step::ShowUsage};
    case ClusterFinding::Kind::NotCompacted:
        return {.headline = tr("A lot of history has not been compacted."),
                .advice = tr("The database keeps %1 revisions. Compact, and start etcd with "
                             "--auto-compaction-retention.")
                              .arg(formatNumber(qRound64(finding.figure))),
                .step = Step::Compact};
    case ClusterFinding::Kind::BusyWriter:
        return {.headline = finding.isFolder ? tr("One folder receives most of the written data.")
                                             : tr("One key receives most of the written data."),
                .advice = tr("%1 gets %2 of it, in %3 writes a second. Each stays until a compaction.")
                              .arg(subject, MemberText::figure(Figure::FailedShare, finding.figure),
                                   QLocale().toString(finding.rate, 'f', finding.rate < 100 ? 1 : 0)),
                .step = Step::Watch};
    case ClusterFinding::Kind::LargeValue:
        return {.headline = tr("A value is near the request limit."),
                .advice = tr("%1 has %2. By default, etcd refuses a request above 1.5 MiB. Split the value, "
                             "or raise --max-request-bytes.")
                              .arg(subject, formatSize(qRound64(finding.figure))),
                .step = Step::OpenKey};
    default:
        return {};
    }
}

} // namespace etcdscope
