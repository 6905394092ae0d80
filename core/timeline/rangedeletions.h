// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/revisionchanges.h"
#include "core/timeline/timelineevent.h"

#include <vector>

namespace etcdscope {

/// Makes events of revisions that each delete many keys. Deletions in the same folder that are less than two
/// minutes apart are one event, so that a routine does not fill the timeline. Kubernetes, for instance, lets
/// a lease with many of its events end each minute.
class RangeDeletions final
{
public:
    static constexpr qint64 minKeys = 100;

    explicit RangeDeletions(char separator)
        : m_separator(separator)
    {
    }

    /// `changes` have a time. Returns the event that is new or has grown, valid until the next call. The
    /// caller may set its id, which is 0 at first.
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
