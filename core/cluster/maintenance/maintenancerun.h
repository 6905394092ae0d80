// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/job.h"
#include "core/cluster/maintenance/maintenanceplan.h"
#include "core/store/leases.h"

#include <QTimer>
#include <QUrl>

#include <optional>
#include <vector>

namespace etcdscope {

/// Carries out a plan step by step, and ends at the first step that fails. No step has a deadline. Destroying
/// the run sends nothing more, but a member finishes what it has begun.
class MaintenanceRun final : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(MaintenanceRun)

public:
    /// Starts from the event loop. The services and `cluster` are borrowed while the run is active, and
    /// somebody keeps `cluster` up to date. The run works with the voters that can be reached now.
    MaintenanceRun(MaintenancePlan plan, const ClusterState &cluster, Maintenance &maintenance,
                   Leases &leases);

    /// Ends the run after the request that is under way. A second call ends it at once, and the outcome of
    /// that request stays unknown.
    void stop() override;

    [[nodiscard]] const MaintenancePlan &plan() const { return m_plan; }
    [[nodiscard]] qint64 progress() const override { return qint64(m_next); }
    [[nodiscard]] qint64 total() const override { return qint64(m_plan.steps.size()); }
    /// The voter that has to become healthy, or to finish the compaction; else 0.
    [[nodiscard]] quint64 awaitedMember() const { return m_awaited; }

private:
    struct Voter
    {
        quint64 id = 0;
        QUrl endpoint;
        MemberStatus status = {};
    };

    [[nodiscard]] MaintenanceStep &step() { return m_plan.steps[m_next]; }
    [[nodiscard]] const Voter &voterOfStep();
    void begin();
    void work(Call<void> call);
    void conclude(MaintenanceStep::State outcome, const std::optional<Error> &error = {});
    void end(State state);
    void awaitHealth(MaintenanceStep::State phase);
    void askVoters();
    [[nodiscard]] quint64 findUnhealthy();
    void defragment();
    [[nodiscard]] bool hasFreedEnough() const;
    void checkQuota();
    [[nodiscard]] Call<void> disarm();
    [[nodiscard]] Call<void> tryWriting();

    MaintenancePlan m_plan;
    const ClusterState &m_cluster;
    Maintenance &m_maintenance;
    Leases &m_leases;
    std::vector<Voter> m_voters;
    size_t m_next = 0;
    quint64 m_awaited = 0;
    qint64 m_neededIndex = 0; // of the raft log; a healthy voter has applied it
    Call<void> m_call;
    QTimer m_askAgain;
};

} // namespace etcdscope
