// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/timeline/savedtimeline.h"

#include <QObject>
#include <QTimer>

#include <optional>
#include <vector>

namespace etcdscope {

class ClusterObserver;
class KeySpace;
class TimelineStore;

/// Brings a timeline back from its store, and saves it: 5 to 60 seconds after a new revision, a minute after
/// new events, each ten minutes, and when this object ends. The revisions of old events and the marks of the
/// clock come back only when the cluster has confirmed that it has the same history. All arguments are
/// borrowed.
class TimelineKeeper final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimelineKeeper)

public:
    TimelineKeeper(TimelineStore &store, Timeline &timeline, ClusterObserver &observer, KeySpace &keys);
    ~TimelineKeeper() override;

    /// Until then the observer must not look.
    [[nodiscard]] bool isLoaded() const { return m_isLoaded; }
    /// The cluster has another history, so the revisions of the file will not come back.
    void dropEarlierRevisions();
    /// Saves now, or as soon as the file is read and its history is checked.
    void saveWhenReady();

signals:
    void loaded();
    /// The file is of a history that the cluster no longer has.
    void otherHistoryFound(const etcdscope::HistoryWitness &witness);

private:
    struct EventRevisions
    {
        qint64 first = 0;
        qint64 last = 0;
    };
    /// What waits for the cluster's confirmation.
    struct Earlier
    {
        HistoryWitness witness;
        std::vector<RevisionClock::Mark> marks;
        std::vector<EventRevisions> revisions; ///< of the events from `firstId` on
        quint64 firstId = 0;

        [[nodiscard]] EventRevisions revisionsOf(quint64 id) const;
    };

    void load(SavedTimeline &saved);
    void takeOver(const SavedTimeline &saved);
    void checkHistory();
    void judge(bool isSame);
    void scheduleSave();
    void saveIfDue();
    void save();

    TimelineStore &m_store;
    Timeline &m_timeline;
    ClusterObserver &m_observer;
    KeySpace &m_keys;
    std::optional<Earlier> m_earlier;
    Call<bool> m_check;
    QTimer m_timer;
    QTimer m_nextSave;       // runs while the clock has times that the file lacks
    qint64 m_loadedAt = 0;   // since 1970
    qint64 m_knownUntil = 0; // when the file that was loaded had been saved
    qint64 m_savedEvents = 0;
    qint64 m_lastRevision = 0; // for which a save was scheduled
    int m_unsavedMinutes = 0;
    bool m_isLoaded = false;
};

} // namespace etcdscope
