// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/maintenance/plantext.h"

#include "core/base/steadytime.h"
#include "core/net/unixendpoint.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/format.h"

#include <QStringList>

namespace etcdscope {

GroupedList *PlanText::newList(const MaintenancePlan &plan, const ClusterState &state, bool showsProgress,
                               QWidget *parent)
{
    const auto cell = [&plan, &state, showsProgress](const QByteArray &id, int column) {
        if (id.toUInt() >= plan.steps.size())
            return ListCell();
        const MaintenanceStep &step = plan.steps[id.toUInt()];
        return column == 1 && showsProgress
                   ? progress(step)
                   : ListCell{column == 0 ? name(plan, step, state) : figures(step, state)};
    };
    QList<GroupedList::Column> columns{{tr("Step")}, {tr("Space"), showsProgress ? 0 : 30}};
    if (showsProgress)
        columns.insert(1, GroupedList::Column{tr("State"), 26});
    auto *const list = new GroupedList(columns, GroupedList::Lines::One, cell, parent);
    list->setObjectName(QStringLiteral("maintenanceSteps"));
    list->setAccessibleName(tr("Steps"));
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
    if (!one || !one->status)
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

QString PlanText::commands(const MaintenancePlan &plan, const ClusterState &state,
                           const EtcdctlAccess &access)
{
    using enum MaintenanceStep::Kind;
    const auto accessTo = [&access](const MemberState &one) {
        EtcdctlAccess toMember = access;
        toMember.endpoint = endpointText(one.endpoint);
        return toMember;
    };
    const bool waits = std::ranges::count(plan.steps, AwaitCompaction, &MaintenanceStep::kind) > 0;
    QStringList lines;
    for (const MaintenanceStep &step : plan.steps) {
        if (step.kind == Compact && !waits) {
            lines += etcdctlCommand(
                QByteArray("compact " + QByteArray::number(plan.position.value)).constData(), access);
        } else if (step.kind == AwaitCompaction) {
            for (const MemberState *voter : state.runningVoters())
                lines += etcdctlAwaitCompaction(plan.position.value, accessTo(*voter));
        } else if (const MemberState *one = state.find(step.memberId)) {
            lines += etcdctlCommand("defrag --command-timeout=1h", accessTo(*one));
        } else if (step.kind == Disarm &&
                   std::ranges::count(state.alarms, QByteArray("CORRUPT"), &Alarm::kind) == 0) {
            // etcdctl can only disarm all alarms.
            lines += etcdctlCommand("alarm disarm", access);
        }
    }
    return etcdctlSequence(lines, access);
}

} // namespace etcdscope
