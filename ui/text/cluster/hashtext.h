// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"

#include <QCoreApplication>

namespace etcdscope {

/// Describes the result of comparing the members' hashes (HashKV).
struct HashText
{
    Q_DECLARE_TR_FUNCTIONS(HashText)

public:
    /// Precondition: the check has ended without an error, and no hashes differ.
    [[nodiscard]] static QString of(const ClusterState &state);
};

} // namespace etcdscope
