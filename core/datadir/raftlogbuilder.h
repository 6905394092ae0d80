// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/raftlog.h"
#include "core/datadir/segmentscan.h"

#include <QString>

#include <optional>

namespace etcdscope {

/// Joins segments into one log, by the rules of Raft: which entries count, and what a gap leaves open.
class RaftLogBuilder final
{
public:
    /// `log` is borrowed, and empty.
    explicit RaftLogBuilder(RaftLog &log)
        : m_log(log)
    {
    }

    /// Call it for the segments in the order of their names.
    void add(const LogSegment &segment, SegmentScan scan);
    void finish();

private:
    /// False if the segment is another member's.
    [[nodiscard]] bool join(const QString &name, const SegmentScan &scan);
    void takeState(const SegmentScan::HardState &state);
    void takeEntries(const SegmentScan::Event &event, qint64 offset, qint64 end);
    void takeSnapshot(const SegmentScan::Event &event);
    void takeDamage(const SegmentScan::Event &event, bool isSynced, std::optional<RaftLogFault> fault);
    void addFault(RaftLogFault fault);
    void beginGap();
    void splitAt(qint64 index);
    void overwriteFrom(qint64 index);
    void doubtAfter(qint64 index, qint64 nextTerm);
    [[nodiscard]] qint64 lastIndex() const;

    RaftLog &m_log;
    QString m_segment; // the last one that was joined
    std::optional<quint64> m_sequence;
    std::optional<quint32> m_checksum; // at its end
    qint64 m_segmentBytes = 0;
    bool m_hasIds = false;
    RaftLog::SnapshotMark m_newestSnapshot;
    qint64 m_agreed = 0;                       // the last commit that was about entries of this log
    std::optional<qint64> m_agreedBeforeFault; // the first fault
    std::optional<qint64> m_agreedBeforeGap;   // set from a fault to the next entry
    bool m_isBehindEtcdsEnd = false;
    bool m_isBehindTornTail = false;
};

} // namespace etcdscope
