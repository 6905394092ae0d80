// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/compactionlog.h"

#include "core/analysis/timeline/timeline.h"

#include <QString>

#include <algorithm>
#include <cstddef>
#include <utility>

namespace etcdscope {

void CompactionLog::addReading(const Reading &reading)
{
    constexpr size_t maxApart = 24;
    if (reading.oldest < m_last.oldest) // the oldest revision never falls, so this member lags
        return;
    const Reading former = std::exchange(m_last, reading);
    if (former.oldest == 0 || reading.oldest == former.oldest)
        return;
    const qint64 ownTime = std::exchange(m_ownTime, 0);
    const bool isOwn = ownTime > 0 && ownTime >= former.askedAt;
    TimelineEvent event{.kind = TimelineEvent::Kind::Compacted,
                        .source = isOwn ? TimelineEvent::Source::You : TimelineEvent::Source::Cluster,
                        .earliest = isOwn ? ownTime : std::min(former.askedAt, reading.answeredAt),
                        .latest = isOwn ? ownTime : reading.answeredAt,
                        .firstRevision = reading.newest,
                        .lastRevision = reading.newest,
                        .count = reading.oldest};
    event.id = m_timeline.add(event);
    if (isOwn)
        return;
    m_ofOthers.push_back(std::move(event));
    if (m_ofOthers.size() > maxApart + 1)
        mergeOldestEvents();
}

void CompactionLog::mergeOldestEvents()
{
    TimelineEvent &first = m_ofOthers[0];
    const TimelineEvent &second = m_ofOthers[1];
    first.words = QStringLiteral("repeated");
    first.end = second.latest;
    first.lastRevision = second.lastRevision;
    first.count = second.count;
    m_timeline.remove(second.id);
    m_timeline.update(first);
    m_ofOthers.erase(m_ofOthers.begin() + 1);
}

void CompactionLog::clear()
{
    m_last = {};
    m_ownTime = 0;
    m_ofOthers.clear();
}

} // namespace etcdscope
