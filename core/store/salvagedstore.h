// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QtGlobal>

namespace etcdscope {

/// A further base class of a KeyStore whose database may be damaged.
class SalvagedStore
{
    Q_DISABLE_COPY_MOVE(SalvagedStore)

public:
    SalvagedStore() = default;
    virtual ~SalvagedStore() = default;

    /// Whether a read at `at` (invalid = the newest) answers with a revision that is true of the cluster.
    /// If the newest changes are lost, the store's own is only the highest that was found.
    [[nodiscard]] virtual bool knowsPosition(Position at) const = 0;
};

} // namespace etcdscope
