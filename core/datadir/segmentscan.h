// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/raftlog.h"

#include <QtGlobal>

#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

struct SnapshotProgress;

/// What one segment of the write-ahead log says by itself. A segment begins with the checksum of all before
/// it, so it can be verified without them.
class SegmentScan final
{
public:
    static constexpr size_t maxFaults = 100;

    struct HardState
    {
        qint64 term = 0; ///< 0 = there is none
        qint64 commit = 0;
    };
    struct Event
    {
        enum class Kind : quint8 { Entries, Snapshot, Damage };

        Kind kind = Kind::Entries;
        bool isConfChange = false;
        bool isTornForEtcd = false; ///< etcd would take this damage for the end of the log
        HardState before = {};      ///< the last one in this segment
        qint64 index = 0;           ///< of the first entry or the snapshot; the offset of damage
        qint64 term = 0;
        qsizetype count = 0; ///< of entries, whose indexes count up
    };

    /// Blocks. The result is of no use if it was cancelled.
    [[nodiscard]] static SegmentScan read(const RawFile *file, bool isLast, SnapshotProgress &progress);

    std::vector<RaftLog::Anchor> anchors;
    std::vector<Event> events;
    std::vector<RaftLogFault> faults; ///< for the first events of damage; none is a TornTail yet
    HardState state;
    std::optional<std::pair<quint64, quint64>> ids; ///< member and cluster
    std::optional<quint32> checksumBefore;          ///< empty unless the next record confirms it
    std::optional<quint32> checksumAfter;           ///< empty if the segment ends in damage
    qint64 bytes = 0;                               ///< that were written
    qint64 syncedOffset = 0; ///< records that begin up to here had certainly reached the disk

private:
    class Scanner;
};

} // namespace etcdscope
