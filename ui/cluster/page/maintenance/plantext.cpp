// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/maintenance/plantext.h"

#include "core/base/steadytime.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"

#include <QStringList>
#include <cmath>
#include <functional>

namespace etcdscope {

GroupedList *PlanText::newList(const MaintenancePlan &plan, const ClusterState &state, Columns shown,
                               QWidget *parent)
{
    const bool showsProgress = shown == Columns::StateAndSpace;
    const auto cell = [&plan, &state, showsProgress](const QByteArray &id, int column) {
        if (id.toUInt() >= plan.steps.size())
            return ListCell();
        const MaintenanceStep &step = plan.steps[id.toUInt()];
        if (column == 0)
            return ListCell{step.isOnlyIfFull ? tr("If still too full: %1").arg(name(plan, step, state))
                                              : name(plan, step, state)};
        return column == 1 && showsProgress ? progress(step) : ListCell{figures(step, state)};
    };
    QList<GroupedList::Column> columns{{tr("Step")}, {tr("Space"), showsProgress ? 0 : 30}};
    if (shown == Columns::Step)
        columns.removeLast();
    if (showsProgress)
        columns.insert(1, GroupedList::Column{tr("State"), 26});
    auto *const list = new GroupedList(columns, GroupedList::Lines::One, cell, parent);
    list->setObjectName(QStringLiteral("maintenanceSteps"));
    list->setAccessibleName(tr("Steps"));
    list->setFixedOrder(tr("The steps are always in the order in which they run."));
    return list;
}

QString PlanText::name(const MaintenancePlan &plan, const MaintenanceStep &step, const ClusterState &state)
{
    using enum MaintenanceStep::Kind;
    switch (step.kind) {
    case Compact:
        return tr("Compact to revision %1").arg(formatNumber(plan.position.value));
    case AwaitCompaction:
        return tr("Wait for physical compaction");
    case Defragment:
        return (step.memberId == state.leaderId ? tr("Defragment %1 (leader)") : tr("Defragment %1"))
            .arg(MemberText::name(state, step.memberId));
    case CheckQuota:
        return tr("Check that all are below 90 % of their quota");
    case Disarm:
        return tr("Disarm the NOSPACE alarm");
    case TryWriting:
        break;
    }
    return tr("Test a write: grant and revoke a lease");
}

ListCell PlanText::progress(const MaintenanceStep &step)
{
    using enum MaintenanceStep::State;
    const auto busy = [&step](const QString &words) {
        return ListCell{.text = words.arg(
                            formatDuration(std::chrono::seconds((steadyNow() - step.startedAt) / 1'000 + 1))),
                        .tone = Tone::Information,
                        .glyph = Glyph::Clock};
    };
    switch (step.state) {
    case Waiting:
        return {.text = tr("Waiting"), .tone = Tone::Muted};
    case Checking:
        return busy(tr("Checking health, %1"));
    case Working:
        return busy(tr("Working, %1"));
    case Recovering:
        return busy(tr("Catching up, %1"));
    case Done:
        return {.text = tr("Done"), .tone = Tone::Good, .glyph = Glyph::Check};
    case Skipped:
        return {.text = step.kind == MaintenanceStep::Kind::Compact ? tr("Already compacted")
                                                                    : tr("Quota unknown"),
                .glyph = Glyph::Information};
    case NotNeeded:
        return {.text = tr("Not needed"), .tone = Tone::Muted};
    case Failed:
        break;
    }
    if (step.error && step.error->mayHaveHappened())
        return {.text = tr("Outcome unknown"), .tone = Tone::Warning, .glyph = Glyph::Warning};
    return {.text = tr("Failed"), .tone = Tone::Error, .glyph = Glyph::Error};
}

QString PlanText::figures(const MaintenanceStep &step, const ClusterState &state)
{
    if (step.quotaShare > 0)
        return tr("%1 is the fullest, at %2 %")
            .arg(MemberText::name(state, step.memberId), formatNumber(qint64(step.quotaShare * 100)));
    if (step.sizeAfter > 0)
        return tr("%1 → %2, freed %3")
            .arg(formatSize(step.sizeBefore), formatSize(step.sizeAfter),
                 formatSize(std::max<qint64>(step.sizeBefore - step.sizeAfter, 0)));
    const MemberState *const one = state.find(step.memberId);
    if (!one || !one->status || step.isOnlyIfFull)
        return {};
    return tr("DB size %1, in use %2")
        .arg(formatSize(one->status->databaseSize),
             MemberText::figure(Figure::DatabaseInUse, one->now[Figure::DatabaseInUse]));
}

QString PlanText::skippedVoters(const MaintenancePlan &plan, const ClusterState &state)
{
    QStringList lines;
    for (const quint64 id : plan.skippedVoters)
        lines += tr("%1 is skipped because it is unreachable. It is not defragmented, so it can raise the "
                    "alarm again when it returns. Repeat these steps then, or replace the member.")
                     .arg(MemberText::name(state, id));
    return lines.join(u'\n');
}

QString PlanText::commands(const MaintenancePlan &plan, const ClusterState &state, EtcdctlAccess access)
{
    using enum MaintenanceStep::Kind;
    const auto has = [&plan](MaintenanceStep::Kind kind) {
        return std::ranges::count(plan.steps, kind, &MaintenanceStep::kind) > 0;
    };
    const bool isForNode = !plan.hiddenVoters.empty();
    if (isForNode) {
        access.shell = Shell::Posix;
        access.isTunnelled = false;
        access.tlsForms = {false, false, false}; // the files of this computer are not there
    }
    const auto accessTo = [&](const MemberState *one) {
        const QStringList &urls = one->member.clientUrls;
        const auto own = std::ranges::find(urls, 1, std::bind_front(&ClusterState::advertisersOf, &state));
        EtcdctlAccess toMember = access;
        toMember.endpoint = !isForNode          ? endpointText(one->directEndpoint())
                            : own != urls.end() ? *own
                                                : urls.value(0);
        return toMember;
    };
    const bool defragments = has(Defragment) || !has(Compact);
    std::vector<const MemberState *> members; // the leader last
    for (const MemberState &one : state.members) {
        const bool hasStep = std::ranges::count(plan.steps, one.member.id, &MaintenanceStep::memberId) > 0;
        if (hasStep || std::ranges::count(plan.hiddenVoters, one.member.id) > 0 ||
            (!defragments && one.isKnownToRun() && !one.member.isLearner))
            members.push_back(&one);
    }
    std::ranges::stable_partition(
        members, [&state](const MemberState *one) { return one->member.id != state.leaderId; });
    if (plan.steps.empty() && !isForNode)
        return {};

    QStringList lines;
    if (has(Compact) && !has(AwaitCompaction))
        lines += etcdctlCommand(QByteArray("compact " + QByteArray::number(plan.position.value)).constData(),
                                access);
    for (size_t i = 0; has(AwaitCompaction) && i < members.size(); ++i)
        lines += etcdctlAwaitCompaction(plan.position.value, accessTo(members[i]));
    QStringList defragmenting;
    for (size_t i = 0; defragments && i < members.size(); ++i)
        defragmenting += etcdctlCommand("defrag --command-timeout=1h", accessTo(members[i]));
    lines += defragmenting;
    if (!has(Disarm) || members.empty())
        return etcdctlSequence(lines, access);
    double smallestQuota = qQNaN();
    for (const MemberState &one : state.members)
        smallestQuota = std::fmin(smallestQuota, one.now[Figure::Quota]);
    QStringList checks;
    for (const MemberState *one : members) {
        const double quota = qIsNaN(one->now[Figure::Quota]) ? smallestQuota : one->now[Figure::Quota];
        checks += etcdctlRequireRoom(qIsNaN(quota) ? 0 : qint64(quota), accessTo(one));
    }
    lines = defragmenting << etcdctlIfFull(checks, lines, access) << checks;
    // etcdctl can only disarm all alarms.
    if (std::ranges::count(state.alarms, QByteArray("CORRUPT"), &Alarm::kind) > 0)
        return etcdctlSequence(lines, access);
    lines += etcdctlCommand("alarm disarm", isForNode ? accessTo(members.back()) : access);
    // Each member checks its own quota for a lease, which expires by itself.
    for (const MemberState *one : members)
        lines += etcdctlCommand("lease grant 10", accessTo(one));
    return etcdctlSequence(lines, access);
}

} // namespace etcdscope
