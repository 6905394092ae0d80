// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/usagereport.h"

#include <algorithm>
#include <optional>

namespace etcdscope {

UsageFigures &UsageFigures::operator-=(const UsageFigures &other)
{
    currentBytes -= other.currentBytes;
    oldBytes -= other.oldBytes;
    deletedBytes -= other.deletedBytes;
    overheadBytes -= other.overheadBytes;
    keys -= other.keys;
    deletedKeys -= other.deletedKeys;
    oldRevisions -= other.oldRevisions;
    deletedRevisions -= other.deletedRevisions;
    return *this;
}

UsageFigures &UsageFigures::operator+=(const UsageFigures &other)
{
    currentBytes += other.currentBytes;
    oldBytes += other.oldBytes;
    deletedBytes += other.deletedBytes;
    overheadBytes += other.overheadBytes;
    keys += other.keys;
    deletedKeys += other.deletedKeys;
    oldRevisions += other.oldRevisions;
    deletedRevisions += other.deletedRevisions;
    return *this;
}

qint64 UsageReport::overheadBytes() const
{
    return std::max<qint64>(0, fileBytes - freeBytes.value_or(0) - total.valueBytes());
}

qint64 UsageReport::reclaimableLeaseBytes() const
{
    // Report no saving for leases that take less than this, because rounding to pages would outweigh it.
    constexpr qint64 leastBytes = qint64(64) * 1024;
    return leaseBytes < leastBytes
               ? 0
               : std::max<qint64>(0, leaseBytes - leases.value_or(0) * bytesPerPackedLease);
}

qint64 UsageReport::compactionGain(qint64 revision) const
{
    Gain before{.revision = oldest.value};
    for (const Gain &next : gains) {
        if (next.revision > revision) {
            if (revision <= before.revision)
                break;
            const double part = double(revision - before.revision) / double(next.revision - before.revision);
            return before.bytes + qint64(part * double(next.bytes - before.bytes));
        }
        before = next;
    }
    return before.bytes;
}

std::optional<qint64> UsageReport::sizeAfterDefragmenting(qint64 revision) const
{
    if (defragmentedBytes > 0) {
        if (revision <= 0 || gains.empty() || gains.back().bytes <= 0)
            return defragmentedBytes;
        const double part = double(compactionGain(revision)) / double(gains.back().bytes);
        return defragmentedBytes - qRound64(part * double(defragmentedBytes - compactedBytes));
    }
    if (fileBytes == 0 || !freeBytes)
        return std::nullopt;
    const qint64 inUse = fileBytes - *freeBytes - reclaimableLeaseBytes();
    // An estimated gain can be too high, so never predict less than the size of the current values.
    return std::max(inUse - (revision > 0 ? compactionGain(revision) : 0),
                    std::min(inUse, total.currentBytes));
}

} // namespace etcdscope
