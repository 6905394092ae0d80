// SPDX-License-Identifier: Apache-2.0
// The words for what fills a database.

#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/findings.h"
#include "core/cluster/maintenance/maintenanceplan.h"
#include "ui/text/cluster/findingtext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"

#include <QString>
#include <QStringList>
#include <QtGlobal>

#include <algorithm>
#include <chrono>
#include <cmath>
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

FindingText FindingText::ofSpace(const ClusterFinding &finding, const ClusterState &state)
{
    using enum ClusterFinding::Kind;
    const QString name = MemberText::name(state, finding.memberId);
    FindingText text{{},
                     {},
                     finding.kind == Unused    ? Step::Defragment
                     : finding.kind == NoSpace ? Step::Recover
                                               : Step::ShowUsage};
    // A NOSPACE alarm blocks the whole cluster, so its advice depends on the fullest member.
    double inUse = qQNaN();
    double quota = qQNaN();
    for (const MemberState &one : state.members) {
        if (finding.kind == NoSpace || one.member.id == finding.memberId) {
            inUse = std::fmax(inUse, one.now[Figure::DatabaseInUse]);
            quota = std::fmin(quota, one.now[Figure::Quota]);
        }
    }
    const bool isMostlyFree = inUse < quota * alertLimits::inUseShare;
    const QString little =
        tr("Only %1 of the quota of %2 is in use, so nothing has to be compacted or deleted.")
            .arg(MemberText::figure(Figure::DatabaseInUse, inUse), MemberText::figure(Figure::Quota, quota));
    const QString ifKeysFill = tr("If that frees too little, current keys or leases take the space. Remove "
                                  "some, or raise --quota-backend-bytes.");
    if (finding.kind == Unused) {
        text.headline = tr("%1 is fragmented, with %2 unused.")
                            .arg(name, MemberText::figure(Figure::DatabaseSize, finding.figure));
        text.advice = tr("Defragmenting frees the space, and blocks the member while it runs.");
        if (const double share = (inUse + finding.figure) / quota; share > alertLimits::highQuotaShare)
            text.advice += u' ' + tr("The file fills %1 of the quota, which also counts unused space.")
                                      .arg(MemberText::figure(Figure::FailedShare, share));
    } else if (finding.kind != NoSpace) {
        text.headline = tr("The database of %1 fills %2 of its quota.")
                            .arg(name, MemberText::figure(Figure::FailedShare, finding.figure));
        text.advice =
            isMostlyFree
                ? tr("At the quota, etcd refuses new data. Defragment this member.") + u' ' + little
                : tr("At the quota, etcd refuses new data. Compact, which discards all older revisions, "
                     "then defragment.") +
                      u' ' + ifKeysFill;
        if (isMostlyFree)
            text.step = Step::Defragment;
    } else {
        text.headline = finding.memberId == 0 ? tr("A NOSPACE alarm is active.")
                                              : tr("%1 has raised a NOSPACE alarm.").arg(name);
        text.advice = isMostlyFree
                          ? tr("The cluster accepts only reads and deletes. Defragment the members and "
                               "disarm the alarm.") +
                                u' ' + little
                          : tr("The cluster accepts only reads and deletes. Compact, which discards all "
                               "older revisions, then defragment and disarm the alarm.") +
                                u' ' + ifKeysFill + u' ' +
                                tr("If nothing compacts regularly, set --auto-compaction-retention.");
        const bool isOfRemovedMember =
            finding.memberId != 0 && state.isListed && !state.find(finding.memberId);
        if (isOfRemovedMember)
            text.headline = tr("The NOSPACE alarm of the removed member %1 is still raised.").arg(name);
        const double maxShare = isOfRemovedMember ? alertLimits::quotaShare : alertLimits::highQuotaShare;
        if (state.isListed && std::ranges::all_of(state.members, [maxShare](const MemberState &one) {
                return one.now[Figure::DatabaseSize] < one.now[Figure::Quota] * maxShare;
            })) {
            text.advice = tr("The cluster accepts only reads and deletes. The current members have free "
                             "space, so disarm the alarm.");
            if (isMostlyFree)
                text.advice += u' ' + little;
            text.step = Step::ShowAlarms;
        }
        for (const quint64 learner : MaintenancePlan::fullLearners(state))
            text.advice += u' ' + MemberText::fullLearner(state, learner);
    }
    return text;
}

FindingText FindingText::ofQuotas(const ClusterState &state)
{
    QStringList quotas;
    for (const MemberState &one : state.members) {
        if (one.isKnownToRun() && one.now[Figure::Quota] > 0)
            quotas += tr("%1: %2", "a member, its quota")
                          .arg(MemberText::name(state, one.member.id),
                               MemberText::figure(Figure::Quota, one.now[Figure::Quota]));
    }
    return {
        tr("The members have different quotas."),
        tr("The whole cluster refuses writes when the smallest is reached (%1). Give all members the same "
           "--quota-backend-bytes.")
            .arg(quotas.join(u", "))};
}

} // namespace etcdscope
