// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"

#include <optional>
#include <vector>

namespace etcdscope {

/// One step of a MaintenanceRun, and what has become of it.
struct MaintenanceStep
{
    enum class Kind {
        Compact,
        AwaitCompaction, ///< on all voters
        Defragment,      ///< one member; all voters have to be healthy before and after
        CheckQuota,      ///< fails without an error if a member is too full
        Disarm,          ///< every alarm NOSPACE, and no other
        TryWriting,      ///< a lease, which is revoked at once
    };
    enum class State {
        Waiting,
        Checking, ///< waits for the voters to be healthy
        Working,
        Recovering, ///< the member is defragmented, and has to catch up
        Done,
        Skipped,   ///< Compact: that history is gone already; CheckQuota: the quota is not known
        NotNeeded, ///< see `isOnlyIfFull`
        Failed,
    };

    Kind kind = Kind::Compact;
    quint64 memberId = 0; ///< for CheckQuota, the fullest member
    State state = State::Waiting;
    qint64 sizeBefore = 0; ///< of the member's file, in bytes
    qint64 sizeAfter = 0;
    double quotaShare = 0;
    qint64 startedAt = 0; ///< as steadyNow()
    std::optional<Error> error = {};
    bool isOnlyIfFull = false; ///< runs only if the defragmentations before it have left a voter too full
};

/// What a MaintenanceRun will do. The user sees it first.
struct MaintenancePlan
{
    /// A fuller member would raise the alarm again soon.
    static constexpr double mostQuotaShare = 0.9;

    /// With `physical`, the run waits until the members have removed the history from their databases.
    [[nodiscard]] static MaintenancePlan compaction(const ClusterState &state, Position position,
                                                    bool physical);
    /// Of the member `only`, or with 0 of all voters that can be reached, the leader last. Learners refuse
    /// it.
    [[nodiscard]] static MaintenancePlan defragmentation(const ClusterState &state, quint64 only = 0);
    /// The way out of NOSPACE. It defragments first, and compacts only if that is not enough. It skips dead
    /// voters if the others have a quorum.
    [[nodiscard]] static MaintenancePlan recovery(const ClusterState &state, Position position);

    /// The learners because of which recovery() cannot succeed. A learner cannot be defragmented, so its file
    /// stays too large. If its size is not known, the alarm counts that it has raised.
    [[nodiscard]] static std::vector<quint64> fullLearners(const ClusterState &state);

    /// Whether the run goes on without this voter, instead of waiting for it.
    [[nodiscard]] bool skips(quint64 memberId) const;

    std::vector<MaintenanceStep> steps;
    Position position = {}; ///< the oldest one that stays
    std::vector<quint64> skippedVoters = {};
    /// Voters that the steps concern and that may run, but that cannot be reached from here. Only commands
    /// on a node can include them.
    std::vector<quint64> hiddenVoters = {};
};

} // namespace etcdscope
