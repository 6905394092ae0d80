// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/usage/usagereport.h"

#include <QByteArray>

namespace etcdscope {

/// What stands out in a database file: whatever takes a third of it.
struct UsageCulprit
{
    enum class Kind {
        Nothing,
        CurrentValues,
        OldRevisions,
        DeletedKeys,
        ManyKeys, ///< their names and records take more than their values
        FreePages,
        Leases,
        Unexplained, ///< an estimate cannot tell; often deleted keys
        Uncounted,   ///< keys outside the ranges of a partial report
    };

    Kind kind = Kind::Nothing;
    QByteArray name = {}; ///< the deepest key or folder that takes a third; empty = no single one does
    bool isFolder = false;
    qint64 bytes = 0; ///< of that kind, with its overhead
    double share = 0; ///< of the file; of all that is counted if the size of the file is not known
    UsageFigures figures = {};

    friend bool operator==(const UsageCulprit &, const UsageCulprit &) = default;
};

/// Requires a plain request.
[[nodiscard]] UsageCulprit culpritOf(const UsageReport &report);

} // namespace etcdscope
