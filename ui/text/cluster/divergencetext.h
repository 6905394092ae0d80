// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"

#include <QCoreApplication>
#include <QString>

namespace etcdscope {

/// Texts on members whose data differs, and on the changes that could lose data then.
struct DivergenceText
{
    Q_DECLARE_TR_FUNCTIONS(DivergenceText)

public:
    /// "m1: revision 6, 5 keys. m2: revision 11, 10 keys."
    [[nodiscard]] static QString figures(const ClusterState &state);
    /// Why a change of members could lose data now, and what to do first. Empty if nothing suggests that.
    [[nodiscard]] static QString whyDataIsAtRisk(const ClusterState &state, const MemberChange &change);
};

} // namespace etcdscope
