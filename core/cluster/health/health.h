// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/findings.h"

#include <QString>
#include <QUrl>

#include <optional>
#include <vector>

namespace etcdscope {

/// The verdict on a cluster, with the checks that it is made of. A plain value.
struct Health
{
    enum class Verdict {
        Checking,   ///< the first answers are still to come
        Incomplete, ///< nothing has failed, but evidence is missing
        Healthy,    ///< all checks have passed, except those in `gaps`
        Degraded,   ///< a check has failed or there is another warning, but the cluster works
        Unhealthy,  ///< it refuses writes, or its clients see different data
    };
    using Kind = ClusterCheck;
    /// From best to worst.
    enum class Outcome {
        NotApplicable, ///< the check does not exist for this API, version or role
        Passed,
        NotChecked,
        Failed,
    };

    struct MemberResult
    {
        quint64 memberId = 0; ///< 0 = an endpoint that belongs to no member
        QUrl endpoint = {};
        Outcome outcome = Outcome::NotChecked;
        qint64 time = 0; ///< when the evidence was seen, from steadyNow(); 0 = there is none
        std::optional<ClusterFinding> failure = {};
    };
    struct Check
    {
        Kind kind = Kind::Reachable;
        Outcome outcome = Outcome::NotChecked; ///< the worst of the members and the cluster
        std::vector<MemberResult> members = {};
        std::optional<ClusterFinding> failure = {}; ///< a failure that belongs to no current member
    };

    Verdict verdict = Verdict::Checking;
    std::vector<Check> checks = {}; ///< in the order of Kind
    std::vector<ClusterFinding> findings = {};
    std::vector<quint64> checkedMembers = {}; ///< members for which no evidence is missing
    std::vector<Kind> gaps = {};              ///< checks that a running member cannot provide data for
    int coveredCount = 0;                     ///< members that were fully checked, apart from `gaps`
    int connectedCount = 0;                   ///< members not fully checked, but connected to a peer
    int memberCount = 0;                      ///< 0 = the member list is unknown
    qint64 time = 0;                          ///< when the newest answer arrived; 0 = there is none

    [[nodiscard]] static Health of(const ClusterState &state, std::vector<ClusterFinding> findings);
    [[nodiscard]] static Health of(const ClusterState &state);
    /// The name in JSON and in stored files.
    [[nodiscard]] static QString idOf(Kind kind);

    [[nodiscard]] bool isAlarming() const { return verdict >= Verdict::Degraded; }
    [[nodiscard]] bool hasFailed(Kind kind, quint64 memberId) const;
};

} // namespace etcdscope
