// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/maintenance/gaintext.h"

#include "core/analysis/usage/usagereport.h"
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/maintenance/maintenanceplan.h"
#include "ui/text/format.h"

#include <QString>
#include <QtGlobal>
#include <QtNumeric>

#include <cmath>
#include <optional>

namespace etcdscope {

qint64 GainText::quotaOf(const ClusterState &state)
{
    double quota = qQNaN();
    for (const MemberState &one : state.members)
        quota = std::fmin(quota, one.now[Figure::Quota]);
    return quota > 0 ? qint64(quota) : 0;
}

GainText GainText::describeQuotaRecovery(const ClusterState &state, const UsageReport *report,
                                         qint64 revision)
{
    const auto limit = qint64(double(quotaOf(state)) * MaintenancePlan::mostQuotaShare);
    if (limit == 0)
        return {.text = tr("Whether this frees enough is unknown, because no member reports its quota.")};
    const auto withSizes = [limit](const QString &sentence, qint64 bytes) {
        return sentence.arg(formatSize(bytes), formatSize(limit));
    };
    double inUse = qQNaN();
    for (const MemberState &one : state.members)
        inUse = std::fmax(inUse, one.now[Figure::DatabaseInUse]);
    if (inUse > 0 && inUse < double(limit)) {
        return {.text = withSizes(tr("Defragmenting should be enough: %1 is in use, and the limit is %2."),
                                  qint64(inUse))};
    }
    const std::optional<qint64> after = report ? report->sizeAfterDefragmenting(revision) : std::nullopt;
    if (after && *after < limit) {
        return {.text = withSizes(
                    report->isExact
                        ? tr("This frees enough: about %1 will stay, and the limit is %2.")
                        : tr("This should free enough: an estimated %1 will stay, and the limit is %2."),
                    *after)};
    }
    if (!report)
        return {.text = tr("Whether this frees enough is not known yet.")};

    // The least that stays. An estimate does not see deleted keys, so count only the bytes that it has seen
    // and that survive the compaction.
    const qint64 stays =
        report->isExact && after ? *after : report->total.storedBytes() - report->compactionGain(revision);
    if (stays < limit) {
        return {.text = tr("The estimate cannot tell whether this frees enough. Use “Measure Exactly” on the "
                           "Usage page.")};
    }
    const QString verdict =
        report->isExact
            ? tr("This does not free enough: about %1 will stay, and the limit is %2.")
            : tr("This probably does not free enough: an estimated %1 will stay, and the limit is %2.");
    const QString advice =
        revision < report->at.value
            ? tr("Delete keys first, keep fewer revisions, or raise --quota-backend-bytes.")
            : tr("Delete keys first, or raise --quota-backend-bytes.");
    return {.text = withSizes(verdict, stays) + u' ' + advice, .isTooLittle = true};
}

} // namespace etcdscope
