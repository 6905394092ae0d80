// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keyranges.h"

namespace etcdscope {

/// Tells the keys of selected rows from those that other clients have created between the rows.
///
/// Neighbouring rows are read as one range of names, which takes few requests. Whoever reads such a range
/// must leave out the keys that the filter does not accept. The default filter accepts all keys.
struct RowFilter
{
    /// A selection of more rows than this has a `revision` instead of `rows`.
    static constexpr int maxRows = 10'000;

    KeyRanges rows = {}; ///< each selected key and folder; empty = not listed
    qint64 revision = 0; ///< keys that were created after it are not selected; 0 = no limit

    [[nodiscard]] bool accepts(QByteArrayView key, qint64 createRevision) const
    {
        return (rows.isEmpty() || rows.contains(key)) && (revision == 0 || createRevision <= revision);
    }
};

} // namespace etcdscope
