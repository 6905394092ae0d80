// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/merge.h"
#include "core/values/valuetext.h"

namespace etcdscope {

/// Two changes of a value as texts, ready to be resolved by the user. See Resolution.
struct Conflicts
{
    Merge merge = {};
    int mergedChanges = 0; ///< changes that do not conflict
    /// The values have no editable text. `merge` has the stored bytes, and one side must be taken whole.
    bool isOpaque = false;
    ValueText model = {};     ///< the result is stored like this value
    bool isFormatted = false; ///< the texts are laid out by textOfValue(), and are not the stored text

    /// Returns the value for a result, in the format, compression and encryption of their value.
    [[nodiscard]] EncodedValue encode(const QByteArray &text) const;
};

/// Finds the conflicts of mergeValues(). Call it on a worker.
[[nodiscard]] Conflicts findConflicts(const QByteArray &base, const QByteArray &mine,
                                      const QByteArray &theirs, const Encoding &encoding = {});

} // namespace etcdscope
