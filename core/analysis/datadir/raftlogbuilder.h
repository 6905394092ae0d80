// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/raftlog.h"
#include "core/analysis/datadir/segmentscan.h"

#include <QString>

#include <optional>

namespace etcdscope {

/// Joins scanned segments into one RaftLog. Raft's rules decide which entries a later leader overwrote, and
/// which it may have overwritten in a damaged or missing part of the WAL.
class RaftLogBuilder final
{
public:
    /// `log` must be empty.
    explicit RaftLogBuilder(RaftLog &log)
        : m_log(log)
    {
    }

    /// Call it once for each segment, in the order of the file names.
    void add(const LogSegment &segment, SegmentScan scan);
    void finish();

private:
    /// Checks that the segment continues the previous one. False if it belongs to another member.
    [[nodiscard]] bool chainSegment(const QString &name, const SegmentScan &scan);
    void applyHardState(const SegmentScan::HardState &state);
    void addEntries(const SegmentScan::Event &event, qint64 offset, qint64 end);
    void addSnapshot(const SegmentScan::Event &event);
    void addDamage(const SegmentScan::Event &event, bool isSynced, std::optional<RaftLogFault> fault);
    void addFault(RaftLogFault fault);
    void beginGap();
    void splitAt(qint64 index);
    void overwriteFrom(qint64 index);
    void markUncertainAfter(qint64 index, qint64 nextTerm);
    [[nodiscard]] qint64 lastIndex() const;

    RaftLog &m_log;
    QString m_segment; // the name of the last segment that was added
    std::optional<quint64> m_sequence;
    std::optional<quint32> m_checksum; // the running CRC at the end of m_segment
    qint64 m_segmentBytes = 0;
    bool m_hasIds = false;
    RaftLog::SnapshotMark m_newestSnapshot;
    qint64 m_agreed = 0;                       // the newest commit index that lies within the entries read
    std::optional<qint64> m_agreedBeforeFault; // m_agreed at the first fault; empty = no fault so far
    // Set from a fault until the next entry: the last index that the unreadable part cannot have overwritten.
    std::optional<qint64> m_agreedBeforeGap;
    bool m_isBehindEtcdsEnd = false;
    bool m_isBehindTornTail = false;
};

} // namespace etcdscope
