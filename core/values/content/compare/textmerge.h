// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/merge.h"
#include "core/values/content/encoding.h"

namespace etcdscope {

/// Like mergeOf(), for the texts of values with this encoding. If all three are valid in a format with
/// members, a merge without conflicts is valid too, and equals their merge by member. A member that both
/// sides have changed differently is a conflict, wherever each has put it.
///
/// Comments and layout stay. To bring the lines of a member together, the texts in the result may be
/// rearranged, and then all have the members that one side has added. May be called on any thread.
[[nodiscard]] Merge mergeTexts(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs,
                               const Encoding &encoding);

/// Turns each change that only one side has made into a conflict, so that the user decides about it.
[[nodiscard]] Merge withChangesAsConflicts(Merge merge);

} // namespace etcdscope
