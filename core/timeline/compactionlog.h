// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/timelineevent.h"

#include <deque>

namespace etcdscope {

class Timeline;

/// Notes compactions in a timeline, from readings of the oldest revision. The newest 24 that others have
/// ordered stay apart, and older ones become one event. Times are milliseconds since 1970.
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
        qint64 newest = 0; ///< the store's revision
        qint64 askedAt = 0;
        qint64 answeredAt = 0;
    };

    /// The cluster has accepted a compaction of this session.
    void noteOwn(qint64 time) { m_ownTime = time; }
    void take(const Reading &reading);
    /// For another history.
    void clear();

private:
    void foldOldest();

    Timeline &m_timeline;
    Reading m_last;
    qint64 m_ownTime = 0;
    std::deque<TimelineEvent> m_ofOthers;
};

} // namespace etcdscope
