// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <vector>

namespace etcdscope {

class WriteRates;

/// A key or folder with its rates per second, over the last minute. See WriteRate.
struct BusyKey
{
    QByteArray name = {}; ///< empty = all keys
    bool isFolder = false;
    bool isRest = false; ///< the rates leave out the keys and subfolders that are listed separately
    double changes = 0;  ///< puts and deletes
    double bytes = 0;
    double sameValues = 0;
    double uncompared = 0;

    /// The share of `changes` that stored the value which the key already had. NaN if that is unknown for
    /// over a tenth of them.
    [[nodiscard]] double sameValueShare() const;
};

/// Splits the changes of the last minute among WriteRates::topWriters(), the busiest first, so that the rates
/// add up to the total. A folder is listed in place of its keys and subfolders, except those that stand out.
[[nodiscard]] std::vector<BusyKey> busiestKeys(const WriteRates &rates, qint64 now);

} // namespace etcdscope
