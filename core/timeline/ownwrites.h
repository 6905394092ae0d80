// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/journal.h"
#include "core/timeline/revisionchanges.h"
#include "core/timeline/timelineevent.h"

#include <functional>
#include <map>
#include <set>
#include <vector>

namespace etcdscope {

/// Makes events of the runs of a journal: one for a run, which grows with it. Edits of single keys in one
/// folder that are less than half a minute apart are one event too. Times are milliseconds since 1970.
class OwnWrites final
{
public:
    explicit OwnWrites(char separator)
        : m_separator(separator)
    {
    }

    /// For a run of an earlier session: only what it writes from now on is told.
    void skip(const JournalRun &run);
    /// Call this whenever the run has grown. It is cheap.
    void note(const JournalRun &run, qint64 now);
    /// A revision of this session, as the watch has brought it. It tells what the journal does not know of
    /// keys whose former values were not kept.
    void noteWatched(const RevisionChanges &changes);
    /// Calls `publish` for each event that is new or has grown. `publish` may set its id, which is 0 at
    /// first.
    void flush(qint64 now, const std::function<void(TimelineEvent &)> &publish);
    /// No event grows any further.
    void finish() { m_open.clear(); }

private:
    struct Growth
    {
        RunTag tag = {};
        JournalRun::Summary summary = {};
        qint64 missing = 0;
        qint64 firstRevision = 0;
        qint64 began = 0;
        qint64 time = 0;
    };
    struct Open
    {
        TimelineEvent event = {};
        quint64 run = 0;                      ///< 0 for edits of single keys
        std::set<QByteArray> singleKeys = {}; ///< of those edits
        qint64 time = 0;
        bool lacksKeys = false;
        RevisionChanges watched = {};
        bool hasChanged = false;
    };

    void take(const Growth &growth);
    [[nodiscard]] bool joinSingle(const Growth &growth, const TimelineEvent &single);
    void setTold(quint64 run, qint64 keys);

    char m_separator;
    std::map<quint64, qint64> m_told; // keys by run
    std::map<quint64, Growth> m_grown;
    std::vector<Open> m_open; // the newest last
};

} // namespace etcdscope
