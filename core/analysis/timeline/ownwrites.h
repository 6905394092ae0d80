// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/revisionchanges.h"
#include "core/analysis/timeline/timelineevent.h"
#include "core/edit/writes/journal.h"

#include <functional>
#include <map>
#include <set>
#include <vector>

namespace etcdscope {

/// Creates one timeline event per JournalRun, which holds the writes of one user action. Edits of single keys
/// in one folder are merged if less than 30 s apart. Times are milliseconds since 1970.
class OwnWrites final
{
public:
    explicit OwnWrites(char separator)
        : m_separator(separator)
    {
    }

    /// Marks the writes that `run` has so far as an earlier session's, so they get no event. Later ones do.
    void skipEarlierRun(const JournalRun &run);
    /// Call this whenever writes were added to `run`. The event is updated only by the next flush().
    void markRunGrown(const JournalRun &run, qint64 now);
    /// Adds a revision that this session wrote, as the watch delivered it. If the journal has not recorded
    /// the written keys, the event takes its folder and its kind of change from these revisions.
    void addWatchedRevision(const RevisionChanges &changes);
    /// Calls `publish` for each new or grown event. A new event has the id 0, and `publish` may set it.
    void flush(qint64 now, const std::function<void(TimelineEvent &)> &publish);
    /// Closes all events, so that later writes start new ones.
    void closeOpenEvents() { m_open.clear(); }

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
        quint64 run = 0; ///< the JournalRun's id; 0 if the event merges edits of single keys
        std::set<QByteArray> singleKeys = {}; ///< the keys of the single-key edits in this event
        qint64 time = 0;
        bool lacksKeys = false;
        RevisionChanges watched = {};
        bool hasChanged = false;
    };

    void updateEventOfRun(const Growth &growth);
    [[nodiscard]] bool mergeSingleKeyEdit(const Growth &growth, const TimelineEvent &single);
    void setReportedKeyCount(quint64 run, qint64 keys);

    char m_separator;
    std::map<quint64, qint64> m_told; // by JournalRun id: how many of its keys need no more reporting
    std::map<quint64, Growth> m_grown;
    std::vector<Open> m_open; // the events that may still grow, newest last
};

} // namespace etcdscope
