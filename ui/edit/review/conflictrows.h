// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/merge.h"
#include "ui/widgets/editor/rowtextview.h"

namespace etcdscope {

/// Returns my or their side of a conflict with its context lines, or for binary values a diff from the base.
[[nodiscard]] QList<TextRow> conflictRows(const Merge &merge, const MergeChunk &chunk, bool isMine);

} // namespace etcdscope
