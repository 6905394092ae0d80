// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/journal.h"

#include <functional>
#include <vector>

namespace etcdscope {

/// Sends a request that deletes keys without a Write, such as revoking a lease, and records it in the
/// journal. `send` is called once the `former` entries are on disk, and returns the revision of the deletion.
/// `missing` counts further deleted keys, whose values are not known.
[[nodiscard]] Call<Position> removeWithJournal(Journal &journal, RunTag::Kind kind,
                                               const std::vector<Entry> &former, qint64 missing,
                                               std::function<Call<Position>()> send);

} // namespace etcdscope
