// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/keysource.h"
#include "core/values/validation/checkmode.h"
#include "core/values/validation/problem.h"

namespace etcdscope {

/// The result of the subcommand `check` for some keys. Each value has passed, or is in one of the two lists.
struct ProblemScan
{
    qint64 passed = 0;
    QList<ProblemReport::Row> rows = {};      ///< a key may have several problems
    QList<ProblemReport::Row> unchecked = {}; ///< one Problem::Kind::NotChecked for each key

    /// Validates the values in `keys`. Call it on a worker.
    [[nodiscard]] static ProblemScan of(const EntryBatch &keys, const FormatRules &rules, CheckMode mode);
};

} // namespace etcdscope
