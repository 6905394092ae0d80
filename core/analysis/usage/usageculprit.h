// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usagereport.h"

#include <QByteArray>

namespace etcdscope {

/// The largest consumer of space in a database file. It must take at least a third of the file.
struct UsageCulprit
{
    enum class Kind {
        Nothing,
        CurrentValues,
        OldRevisions,
        DeletedKeys,
        ManyKeys, ///< key names and record overhead take more space than the values
        FreePages,
        Leases,
        Unexplained, ///< bytes that an estimate cannot attribute; often deleted keys
        Uncounted,   ///< keys outside the ranges of a partial report
    };

    Kind kind = Kind::Nothing;
    QByteArray name = {}; ///< the deepest key or folder that takes a third of the file; empty = none
    bool isFolder = false;
    qint64 bytes = 0; ///< the size of the part that `kind` names, with its overhead
    double share = 0; ///< `bytes` divided by the file size, or by all counted bytes if that is unknown
    UsageFigures figures = {};

    friend bool operator==(const UsageCulprit &, const UsageCulprit &) = default;
};

/// `report` must have no filter and no grouping.
[[nodiscard]] UsageCulprit culpritOf(const UsageReport &report);

} // namespace etcdscope
