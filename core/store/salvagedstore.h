// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QtGlobal>

namespace etcdscope {

/// A second interface that a KeyStore implements if its database may be damaged.
class SalvagedStore
{
    Q_DISABLE_COPY_MOVE(SalvagedStore)

public:
    SalvagedStore() = default;
    virtual ~SalvagedStore() = default;

    /// Whether a read at `at` (invalid = the newest) reports a revision that is true for the cluster. If the
    /// newest changes are lost, the store's newest revision is only the highest that survived.
    [[nodiscard]] virtual bool reportsTrueRevisionAt(Position at) const = 0;
};

} // namespace etcdscope
