// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/restoreplan.h"

namespace etcdscope {

/// etcd has no rename: a transaction deletes one key and creates another with its value. This makes the two
/// changes that revert such a move one renaming in `plan`, so that neither is written, skipped or undone
/// without the other. If the deleted value was compacted, the keys that the transaction has created are
/// `unavailable` too. `reverted` is as combinedChanges() returns it.
void joinRevertedMoves(RestorePlan &plan, const KeyChanges &reverted);

} // namespace etcdscope
