// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/revisionchanges.h"
#include "core/analysis/timeline/timelineevent.h"

#include <vector>

namespace etcdscope {

/// Creates LargeDeletion events for revisions that each delete many keys. Deletions in the same folder are
/// merged if they are less than two minutes apart, so that routine deletions do not fill the timeline. For
/// example, Kubernetes lets a lease with many Event objects expire every minute.
class RangeDeletions final
{
public:
    static constexpr qint64 minKeys = 100;

    explicit RangeDeletions(char separator)
        : m_separator(separator)
    {
    }

    /// `changes.times` must be set. Returns the new or extended event, which is valid until the next call.
    /// The caller may set its id, which is 0 at first.
    [[nodiscard]] TimelineEvent &add(const RevisionChanges &changes);
    void clear() { m_recent.clear(); }

private:
    struct Recent
    {
        TimelineEvent event;
        bool isLeased = false;
        bool takesSubfolders = false;
    };

    char m_separator;
    std::vector<Recent> m_recent;
};

} // namespace etcdscope
