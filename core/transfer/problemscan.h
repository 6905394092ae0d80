// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/keysource.h"
#include "core/validation/problem.h"

namespace etcdscope {

/// The problems of some keys, as the query `has @problem` finds them.
struct ProblemScan
{
    QList<ProblemReport::Row> rows = {};
    QueryTally tally = {}; ///< also counts what was not checked

    /// Call it on a worker.
    [[nodiscard]] static ProblemScan of(const EntryBatch &keys, const FormatRules &rules);
};

} // namespace etcdscope
