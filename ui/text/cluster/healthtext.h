// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/health.h"

#include <QCoreApplication>
#include <QString>

namespace etcdscope {

/// The texts for a cluster's health verdict, and for each of its health checks.
struct HealthText
{
    Q_DECLARE_TR_FUNCTIONS(HealthText)

public:
    /// "Healthy", or "1 of 3 members checked".
    [[nodiscard]] static QString verdict(const Health &health);
    [[nodiscard]] static QString name(Health::Kind kind);
    /// The name of a check that has passed. A failed one is named by what is wrong, such as "1 unreachable".
    [[nodiscard]] static QString label(const Health::Check &check, const ClusterState &state);
    /// Says what the check requires in order to pass.
    [[nodiscard]] static QString purpose(Health::Kind kind);
    [[nodiscard]] static QString outcome(Health::Outcome outcome);
    /// The name of the member, or else the endpoint.
    [[nodiscard]] static QString subject(const Health::MemberResult &result, const ClusterState &state);
    /// The measurement behind a member's result, or why the member was not checked. May be empty.
    [[nodiscard]] static QString evidence(Health::Kind kind, const Health::MemberResult &result,
                                          const ClusterState &state);
    /// Formats a time from steadyNow() as "2 s ago"; empty for 0.
    [[nodiscard]] static QString age(qint64 time);

private:
    [[nodiscard]] static QString evidenceOfPass(Health::Kind kind, const MemberState &one,
                                                const ClusterState &state);
    [[nodiscard]] static QString whyNotChecked(Health::Kind kind, const MemberState &one,
                                               const ClusterState &state);
};

} // namespace etcdscope
