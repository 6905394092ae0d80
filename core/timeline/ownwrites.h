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

/// Turns this session's journal runs into timeline events, one per run, which grows with the run. Edits of
/// single keys in one folder are merged if less than 30 s apart. Times are milliseconds since 1970.
class OwnWrites final
{
public:
    explicit OwnWrites(char separator)
        : m_separator(separator)
    {
    }

    /// Excludes what an earlier session has written in `run`. Later writes of the run are reported.
    void skipEarlierRun(const JournalRun &run);
    /// Call this whenever the run has grown. It is cheap.
    void markRunGrown(const JournalRun &run, qint64 now);
    /// Adds one of this session's revisions from the watch. It supplies the folder and the kind of change
    /// where the journal lacks the keys, because their previous values were not kept.
    void addWatchedRevision(const RevisionChanges &changes);
    /// Calls `publish` for each event that is new or has grown. `publish` may set its id, which is 0 at
    /// first.
    void flush(qint64 now, const std::function<void(TimelineEvent &)> &publish);
    /// Closes all events, so that later writes start new ones.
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
        quint64 run = 0; ///< the run's id; 0 if the event merges several edits of single keys
        std::set<QByteArray> singleKeys = {}; ///< the keys of such edits
        qint64 time = 0;
        bool lacksKeys = false;
        RevisionChanges watched = {};
        bool hasChanged = false;
    };

    void updateEventOfRun(const Growth &growth);
    [[nodiscard]] bool mergeSingleKeyEdit(const Growth &growth, const TimelineEvent &single);
    void setReportedKeyCount(quint64 run, qint64 keys);

    char m_separator;
    std::map<quint64, qint64> m_told; // by run id: how many of its keys are reported or skipped
    std::map<quint64, Growth> m_grown;
    std::vector<Open> m_open; // the events that may still grow, newest last
};

} // namespace etcdscope
