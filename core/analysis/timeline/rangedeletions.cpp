// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/rangedeletions.h"

#include "core/analysis/timeline/foldertally.h"

#include <algorithm>
#include <cstddef>

namespace etcdscope {

TimelineEvent &RangeDeletions::add(const RevisionChanges &changes)
{
    constexpr qint64 maxPause = 120'000;
    constexpr size_t maxRecent = 8;
    std::erase_if(m_recent, [&changes](const Recent &recent) {
        return changes.times.latest - std::max(recent.event.latest, recent.event.end) > maxPause;
    });
    const bool isLeased = changes.lease != 0;
    auto found = std::ranges::find_if(m_recent, [&](const Recent &recent) {
        const QByteArray &folder = recent.event.key;
        const bool isNested = changes.folder.startsWith(folder) || folder.startsWith(changes.folder);
        return recent.event.lastRevision == changes.revision ||
               (recent.isLeased == isLeased &&
                (recent.takesSubfolders ? isNested : folder == changes.folder));
    });
    if (found == m_recent.end() && m_recent.size() < maxRecent) {
        m_recent.push_back({.event = {.kind = TimelineEvent::Kind::LargeDeletion,
                                      .source = TimelineEvent::Source::Watch,
                                      .earliest = changes.times.earliest,
                                      .latest = changes.times.latest,
                                      .firstRevision = changes.revision,
                                      .lastRevision = changes.revision,
                                      .key = changes.folder,
                                      .isFolder = true,
                                      .count = changes.deletes},
                            .isLeased = isLeased,
                            .takesSubfolders = isLeased});
        return m_recent.back().event;
    }
    if (found == m_recent.end()) {
        --found;
        found->takesSubfolders = true;
    }
    TimelineEvent &event = found->event;
    event.key = sharedFolder(event.key, changes.folder, m_separator);
    event.count += changes.deletes;
    if (changes.revision != event.lastRevision)
        event.end = std::max({event.end, event.latest, changes.times.latest});
    event.lastRevision = std::max(event.lastRevision, changes.revision);
    return event;
}

} // namespace etcdscope
