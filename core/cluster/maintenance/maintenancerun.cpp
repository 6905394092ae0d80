// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/maintenance/maintenancerun.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/base/steadytime.h"

#include <algorithm>
#include <span>

namespace etcdscope {

using StepKind = MaintenanceStep::Kind;
using StepState = MaintenanceStep::State;

MaintenanceRun::MaintenanceRun(MaintenancePlan plan, const ClusterState &cluster, Maintenance &maintenance,
                               Leases &leases)
    : Job(Type::Maintenance, State::Running)
    , m_plan(std::move(plan))
    , m_cluster(cluster)
    , m_maintenance(maintenance)
    , m_leases(leases)
{
    for (const MemberState *one : cluster.runningVoters())
        m_voters.push_back({one->member.id, one->directEndpoint()});
    m_askAgain.setSingleShot(true);
    m_askAgain.setInterval(250);
    connect(&m_askAgain, &QTimer::timeout, this, &MaintenanceRun::askVoters);
    m_call = answered<void>({}).then(this, [this](const Result<void> &) { begin(); });
}

void MaintenanceRun::stop()
{
    if (!isActive())
        return;
    StepState &now = step().state;
    if (state() == State::Running && now == StepState::Working)
        return setState(State::Stopping);
    if (now == StepState::Working) {
        now = StepState::Failed;
        step().error = Error{.fate = RequestFate::MaybeSent};
    } else {
        now = now == StepState::Recovering ? StepState::Done : StepState::Waiting;
    }
    end(State::Stopped);
}

void MaintenanceRun::begin()
{
    if (m_next == m_plan.steps.size())
        return end(State::Finished);
    if (state() == State::Stopping)
        return end(State::Stopped);
    if (step().isOnlyIfFull && step().kind == StepKind::Compact && hasFreedEnough()) {
        for (; step().isOnlyIfFull; ++m_next)
            step().state = StepState::NotNeeded;
    }
    switch (step().kind) {
    case StepKind::Compact:
        return work(withoutValue(m_maintenance.compact(m_plan.position, false)));
    case StepKind::AwaitCompaction:
        return work(forEachCall(m_voters.size(), 1, this, [this](size_t i) {
            m_awaited = m_voters[i].id;
            // Waiting changes nothing, so a user who is refused the member's ID may wait too.
            const MemberState *const one = m_cluster.find(m_awaited);
            return m_maintenance.awaitCompaction({m_voters[i].endpoint, one && one->status ? m_awaited : 0},
                                                 m_plan.position);
        }));
    case StepKind::Defragment:
        return awaitHealth(StepState::Checking);
    case StepKind::CheckQuota:
        return checkQuota();
    case StepKind::Disarm:
        return work(disarm());
    case StepKind::TryWriting:
        return work(tryWriting());
    }
}

void MaintenanceRun::work(Call<void> call)
{
    step().state = StepState::Working;
    step().startedAt = steadyNow();
    m_call = std::move(call).then(this, [this](const Result<void> &result) {
        if (!result && result.error().kind == ErrorKind::Compacted)
            conclude(StepState::Skipped);
        else if (!result)
            conclude(StepState::Failed, result.error());
        else if (step().kind == StepKind::Defragment)
            awaitHealth(StepState::Recovering);
        else
            conclude(StepState::Done);
    });
    emit stateChanged();
}

void MaintenanceRun::conclude(StepState outcome, const std::optional<Error> &error)
{
    step().state = outcome;
    step().error = error;
    if (outcome == StepState::Failed)
        return end(State::Failed);
    m_awaited = 0;
    ++m_next;
    begin();
}

void MaintenanceRun::end(State state)
{
    m_call.cancel();
    m_askAgain.stop();
    m_awaited = 0;
    setState(state);
}

// --- defragmentation ---

const MaintenanceRun::Voter &MaintenanceRun::voterOfStep()
{
    return *std::ranges::find(m_voters, step().memberId, &Voter::id);
}

void MaintenanceRun::awaitHealth(StepState phase)
{
    step().state = phase;
    step().startedAt = steadyNow();
    m_neededIndex = 0;
    askVoters();
    emit stateChanged();
}

void MaintenanceRun::askVoters()
{
    const auto ask = [this](size_t i) {
        m_awaited = m_voters[i].id;
        return withoutValue(m_maintenance.probe(m_voters[i].endpoint),
                            [this, i](const MemberStatus &status) { m_voters[i].status = status; });
    };
    m_call = forEachCall(m_voters.size(), 1, this, ask).then(this, [this](const Result<void> &asked) {
        // A new token can take half a minute.
        const bool isSignedOut = !asked && asked.error().kind == ErrorKind::Unauthenticated &&
                                 steadyNow() - step().startedAt > 35'000;
        if (isSignedOut || (!asked && asked.error().kind == ErrorKind::PermissionDenied))
            return conclude(StepState::Failed, asked.error());
        if (asked)
            m_awaited = findUnhealthy();
        if (m_awaited != 0)
            return m_askAgain.start();
        if (step().state == StepState::Checking)
            return defragment();
        step().sizeAfter = voterOfStep().status.databaseSize;
        conclude(StepState::Done);
    });
}

/// A healthy voter has a leader, and has applied all that was agreed when the waiting began. An alarm does
/// not count.
quint64 MaintenanceRun::findUnhealthy()
{
    if (m_neededIndex == 0) {
        for (const Voter &voter : m_voters)
            m_neededIndex = std::max(m_neededIndex, voter.status.raftIndex);
    }
    for (const auto &[id, endpoint, status] : m_voters) {
        const qint64 applied =
            status.appliedIndex > 0 ? status.appliedIndex : status.raftIndex; // before etcd 3.4
        if (status.memberId != id || status.leaderId == 0 || applied < m_neededIndex)
            return id;
    }
    for (const MemberState &one : m_cluster.members) { // those that only their peers can reach
        if (!one.member.isLearner && one.isUnreachable() && !m_plan.skips(one.member.id))
            return one.member.id;
    }
    return 0;
}

void MaintenanceRun::defragment()
{
    // Another member may lead than when the plan was made.
    const bool hasMore =
        m_next + 1 < m_plan.steps.size() && m_plan.steps[m_next + 1].kind == StepKind::Defragment;
    if (hasMore && voterOfStep().status.leaderId == step().memberId)
        std::swap(step().memberId, m_plan.steps[m_next + 1].memberId);
    step().sizeBefore = voterOfStep().status.databaseSize;
    work(m_maintenance.defragment({voterOfStep().endpoint, step().memberId}));
}

// --- the end of NOSPACE ---

/// Where the quota is unknown, the size at which the database was full stands for it.
bool MaintenanceRun::hasFreedEnough() const
{
    return std::ranges::all_of(std::span(m_plan.steps).first(m_next), [this](const MaintenanceStep &done) {
        const MemberState *const one = m_cluster.find(done.memberId);
        const double quota = one ? one->now[Figure::Quota] : qQNaN();
        return double(done.sizeAfter) <
               (quota > 0 ? quota : double(done.sizeBefore)) * MaintenancePlan::mostQuotaShare;
    });
}

/// The sizes of the voters are those after the last defragmentation.
void MaintenanceRun::checkQuota()
{
    bool knowsAll = true;
    for (const MemberState &one : m_cluster.members) {
        if (m_plan.skips(one.member.id) && !one.isKnownToRun())
            continue;
        const auto voter = std::ranges::find(m_voters, one.member.id, &Voter::id);
        const double size =
            voter == m_voters.end() ? one.now[Figure::DatabaseSize] : double(voter->status.databaseSize);
        const double share = size / one.now[Figure::Quota];
        knowsAll &= !qIsNaN(share);
        if (share > step().quotaShare) {
            step().quotaShare = share;
            step().memberId = one.member.id;
        }
    }
    conclude(step().quotaShare >= MaintenancePlan::mostQuotaShare ? StepState::Failed
             : knowsAll                                           ? StepState::Done
                                                                  : StepState::Skipped);
}

Call<void> MaintenanceRun::disarm()
{
    return chained<void>(m_maintenance.alarms(), this, [this](Result<std::vector<Alarm>> raised) {
        if (!raised)
            return answered<void>(raised.error());
        std::erase_if(*raised, [](const Alarm &alarm) { return alarm.kind != "NOSPACE"; });
        return forEachCall(raised->size(), 1, this,
                           [this, raised](size_t i) { return m_maintenance.setAlarm((*raised)[i], false); });
    });
}

/// etcd checks alarm and quota for a lease as for a key. But no watcher hears of a lease, and it cannot stay
/// behind.
Call<void> MaintenanceRun::tryWriting()
{
    return chained<void>(m_leases.grant(10, 0), this, [this](const Result<LeaseState> &lease) {
        if (lease)
            letFinish(m_leases.revoke(lease->id), this);
        return answered(lease ? Result<void>() : lease.error());
    });
}

} // namespace etcdscope
