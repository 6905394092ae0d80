// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/maintenance/maintenanceplan.h"

#include <algorithm>

namespace etcdscope {

namespace {

std::vector<quint64> hiddenVotersOf(const ClusterState &state)
{
    using enum MemberState::Reach;
    const ClusterGraph graph = state.graph();
    std::vector<quint64> ids;
    for (const MemberState &one : state.members) {
        const bool mayRun = one.reach == Hidden || one.reach == Unknown ||
                            (one.reach == Down && graph.isConnected(one.member.id));
        if (mayRun && !one.member.isLearner)
            ids.push_back(one.member.id);
    }
    return ids;
}

} // namespace

MaintenancePlan MaintenancePlan::compaction(const ClusterState &state, Position position, bool physical)
{
    MaintenancePlan plan{.steps = {{MaintenanceStep::Kind::Compact}}, .position = position};
    if (physical) {
        plan.steps.push_back({MaintenanceStep::Kind::AwaitCompaction});
        plan.hiddenVoters = hiddenVotersOf(state);
    }
    return plan;
}

MaintenancePlan MaintenancePlan::defragmentation(const ClusterState &state, quint64 only)
{
    MaintenancePlan plan;
    plan.hiddenVoters = hiddenVotersOf(state);
    std::erase_if(plan.hiddenVoters, [only](quint64 id) { return only != 0 && only != id; });
    for (const bool leads : {false, true}) {
        for (const MemberState *one : state.runningVoters()) {
            const quint64 id = one->member.id;
            if ((id == state.leaderId) == leads && (only == 0 || only == id))
                plan.steps.push_back({MaintenanceStep::Kind::Defragment, id});
        }
    }
    return plan;
}

MaintenancePlan MaintenancePlan::recovery(const ClusterState &state, Position position)
{
    using enum MaintenanceStep::Kind;
    MaintenancePlan plan = compaction(state, position, true);
    const std::vector<MaintenanceStep> defragmenting = defragmentation(state).steps;
    plan.steps.insert(plan.steps.end(), defragmenting.begin(), defragmenting.end());
    for (MaintenanceStep &step : plan.steps)
        step.isOnlyIfFull = true;
    plan.steps.insert(plan.steps.begin(), defragmenting.begin(), defragmenting.end());
    for (const auto kind : {CheckQuota, Disarm, TryWriting})
        plan.steps.push_back({kind});
    for (const MemberState &one : state.members) {
        using enum MemberState::Reach;
        // A hidden voter runs, and would raise the alarm again at the next write.
        const bool isDead = one.isUnreachable() || one.reach == NeverStarted || one.reach == Unknown;
        if (isDead && !one.member.isLearner && state.hasQuorumInReach())
            plan.skippedVoters.push_back(one.member.id);
    }
    std::erase_if(plan.hiddenVoters, [&plan](quint64 id) { return plan.skips(id); });
    return plan;
}

bool MaintenancePlan::skips(quint64 memberId) const
{
    return std::ranges::count(skippedVoters, memberId) > 0;
}

std::vector<quint64> MaintenancePlan::fullLearners(const ClusterState &state)
{
    std::vector<quint64> ids;
    for (const MemberState &one : state.members) {
        const double share = one.now[Figure::DatabaseSize] / one.now[Figure::Quota];
        const bool hasRaised = std::ranges::count(state.alarms, Alarm{one.member.id, "NOSPACE"}) > 0;
        if (one.member.isLearner && (qIsNaN(share) ? hasRaised : share >= mostQuotaShare))
            ids.push_back(one.member.id);
    }
    return ids;
}

} // namespace etcdscope
