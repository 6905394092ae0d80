// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/requestoutcome.h"

#include <atomic>
#include <memory>

namespace etcdscope {

struct MemberFiles;

/// The outcomes of all rows of a member's log. It never changes, so threads may share it.
class RequestOutcomes final
{
public:
    /// Matches the log with the database. It decodes every request, so the list does not wait for it. Blocks.
    /// Null if it was cancelled.
    [[nodiscard]] static std::shared_ptr<const RequestOutcomes> match(const MemberFiles &files,
                                                                      const std::atomic<bool> &isCancelled);

    [[nodiscard]] RequestOutcome at(qsizetype row) const;
};

} // namespace etcdscope
