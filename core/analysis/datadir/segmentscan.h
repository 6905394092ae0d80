// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/raftlog.h"

#include <QtGlobal>

#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

struct SnapshotProgress;

/// The result of scanning one WAL segment. A segment begins with the running CRC of all earlier segments, so
/// it can be verified on its own.
class SegmentScan final
{
public:
    static constexpr size_t maxFaults = 100;

    struct HardState
    {
        qint64 term = 0; ///< 0 = no hard state was read
        qint64 commit = 0;
    };
    struct Event
    {
        enum class Kind : quint8 { Entries, Snapshot, Damage };

        Kind kind = Kind::Entries;
        bool isConfChange = false;
        bool isTornForEtcd = false; ///< etcd would treat this damage as the end of the WAL
        HardState before = {};      ///< the segment's last hard state before this event
        qint64 index = 0; ///< the first entry's or the snapshot's index; for Damage, the file offset
        qint64 term = 0;
        qsizetype count = 0; ///< the number of entries, which have consecutive indexes
    };

    /// Blocks. The result is of no use if it was cancelled.
    [[nodiscard]] static SegmentScan read(const RawFile *file, bool isLast, SnapshotProgress &progress);

    std::vector<RaftLog::Anchor> anchors;
    std::vector<Event> events;
    /// One per Damage event, up to maxFaults. RaftLogBuilder decides later which of them is a TornTail.
    std::vector<RaftLogFault> faults;
    HardState state;
    std::optional<std::pair<quint64, quint64>> ids; ///< the member ID and the cluster ID
    /// The running CRC at the segment's start. Empty unless the metadata record after it verifies.
    std::optional<quint32> checksumBefore;
    std::optional<quint32> checksumAfter; ///< the CRC at the end; empty if the segment ends in damage
    qint64 bytes = 0;                     ///< the written part, without the preallocated zeros
    qint64 syncedOffset = 0; ///< records that begin at or before this offset were certainly synced to disk

private:
    class Scanner;
};

} // namespace etcdscope
