// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timelineevent.h"

#include <deque>

namespace etcdscope {

class Timeline;

/// Adds a Compacted event to a timeline whenever the oldest available revision rises. The newest 24
/// compactions by other clients are separate events, and older ones are merged into one. Times are
/// milliseconds since 1970.
class CompactionLog final
{
public:
    explicit CompactionLog(Timeline &timeline)
        : m_timeline(timeline)
    {
    }

    struct Reading
    {
        qint64 oldest = 0;
        qint64 newest = 0;
        qint64 askedAt = 0;
        qint64 answeredAt = 0;
    };

    /// Call this when the cluster has accepted this session's compaction. The next event gets Source::You.
    void markOwnCompaction(qint64 time) { m_ownTime = time; }
    void addReading(const Reading &reading);
    /// Forgets the readings. Call it after the cluster was restored.
    void clear();

private:
    void mergeOldestEvents();

    Timeline &m_timeline;
    Reading m_last;
    qint64 m_ownTime = 0;
    std::deque<TimelineEvent> m_ofOthers;
};

} // namespace etcdscope
