// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/tour/tourstop.h"
#include "core/base/result.h"

#include <QString>

#include <vector>

namespace etcdscope {

/// Writes the sample keys and their history as a snapshot into `folder`, and returns its path. Leases, locks
/// and users are left out. Blocks.
[[nodiscard]] Result<QString> writeSampleSnapshot(const std::vector<TourStop> &stops, const QString &folder);

} // namespace etcdscope
