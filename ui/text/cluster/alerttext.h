// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/findings.h"
#include "ui/text/alert.h"

#include <QCoreApplication>

#include <utility>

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

    /// The word, and what it means in a few more.
    [[nodiscard]] static std::pair<QString, QString> words(const ClusterFinding &finding,
                                                           const ClusterState &state);
};

} // namespace etcdscope
