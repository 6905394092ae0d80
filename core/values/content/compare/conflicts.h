// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/compare/merge.h"
#include "core/values/content/valuetext.h"

namespace etcdscope {

/// A three-way merge of a value as texts, for the user to resolve its conflicts. See Resolution.
struct Conflicts
{
    Merge merge = {};
    int mergedChanges = 0;
    /// The values have no editable text. `merge` has the stored bytes, and one side must be taken whole.
    bool isOpaque = false;
    ValueText model = {};     ///< the version whose format, compression and encryption the result gets
    bool isFormatted = false; ///< the texts are laid out by textOfValue(), and are not the stored text

    [[nodiscard]] EncodedValue encodeResolvedText(const QByteArray &text) const;
};

/// Finds the conflicts of mergeValues(). Call it on a worker.
[[nodiscard]] Conflicts findConflicts(const QByteArray &base, const QByteArray &mine,
                                      const QByteArray &theirs, const Encoding &encoding = {});

} // namespace etcdscope
