// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/edit/journal.h"

#include <functional>
#include <vector>

namespace etcdscope {

/// Sends a request that deletes keys and is no Write, such as the revocation of a lease, and notes it in the
/// journal. `send` is called once the `former` keys are on the disk, and answers with the position of the
/// deletion. `missing` counts further keys, whose values are not known.
[[nodiscard]] Call<Position> removeWithJournal(Journal &journal, RunTag::Kind kind,
                                               const std::vector<Entry> &former, qint64 missing,
                                               std::function<Call<Position>()> send);

} // namespace etcdscope
