// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/findings.h"
#include "ui/text/alert.h"

#include <QCoreApplication>

namespace etcdscope {

/// The worst finding in a word.
struct AlertText
{
    Q_DECLARE_TR_FUNCTIONS(AlertText)

public:
    /// Empty if there are only notes or a forecast. `servesKeys`: the session gets answers, even if no member
    /// tells its status.
    [[nodiscard]] static Alert of(const ClusterState &state, const QDateTime &now, bool servesKeys);
    /// That the quota is reached soon, which Usage shows. Empty if it is not.
    [[nodiscard]] static Alert ofForecast(const ClusterState &state, const QDateTime &now);
};

} // namespace etcdscope
