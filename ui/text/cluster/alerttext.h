// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/findings.h"
#include "ui/text/alert.h"

#include <QCoreApplication>

namespace etcdscope {

/// Makes the short Alert that a tab shows for the cluster's worst finding.
struct AlertText
{
    Q_DECLARE_TR_FUNCTIONS(AlertText)

public:
    /// Empty if there are only notes or a quota forecast. With `servesKeys`, the session's reads work, so
    /// there is no alert for an unreachable cluster even if no member reports its status.
    [[nodiscard]] static Alert of(const ClusterState &state, const QDateTime &now, bool servesKeys);
    /// The alert for the Usage page that the quota will soon be reached. Empty without such a forecast.
    [[nodiscard]] static Alert ofForecast(const ClusterState &state, const QDateTime &now);
};

} // namespace etcdscope
