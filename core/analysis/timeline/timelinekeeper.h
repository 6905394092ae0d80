// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/savedtimeline.h"
#include "core/base/async/call.h"

#include <QObject>
#include <QTimer>

#include <optional>
#include <vector>

namespace etcdscope {

class ClusterObserver;
class KeySpace;
class TimelineStore;

/// Loads a timeline from its store, and saves it: 5 to 60 seconds after a new revision, a minute after new
/// events, every ten minutes, and on destruction. The saved revisions of events and the marks of the
/// RevisionClock are used only after the cluster has confirmed that it was not restored since. All arguments
/// are borrowed.
class TimelineKeeper final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimelineKeeper)

public:
    TimelineKeeper(TimelineStore &store, Timeline &timeline, ClusterObserver &observer, KeySpace &keys);
    ~TimelineKeeper() override;

    /// Whether the file has been read. Until then, ClusterObserver::addState() must not be called.
    [[nodiscard]] bool isLoaded() const { return m_isLoaded; }
    /// Call this after a restore. It discards the file's revisions and clock marks that are not yet in use.
    void dropEarlierRevisions();
    /// Saves now, or as soon as the file is loaded and the check for a restore has finished.
    void saveWhenReady();

signals:
    void savedTimelineLoaded();
    /// The cluster was restored or replaced since the file was saved.
    void clusterRestoredOrReplaced(const etcdscope::HistoryWitness &witness);

private:
    struct EventRevisions
    {
        qint64 first = 0;
        qint64 last = 0;
    };
    /// The file's revisions and clock marks, held back until the cluster confirms that it was not restored.
    struct Earlier
    {
        HistoryWitness witness;
        std::vector<RevisionClock::Mark> marks;
        std::vector<EventRevisions> revisions; ///< one per loaded event, from the event id `firstId` on
        quint64 firstId = 0;

        [[nodiscard]] EventRevisions revisionsOf(quint64 id) const;
    };

    void load(SavedTimeline &saved);
    void addPreviousWritersEvents(const SavedTimeline &saved);
    void checkForRestoreSinceSave();
    void applyRestoreCheck(bool isSame);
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
    QTimer m_nextSave;       // runs while a save is scheduled
    qint64 m_loadedAt = 0;   // in milliseconds since 1970
    qint64 m_knownUntil = 0; // when the loaded file was saved
    qint64 m_savedEvents = 0;
    qint64 m_lastRevision = 0;
    int m_unsavedMinutes = 0;
    bool m_isLoaded = false;
};

} // namespace etcdscope
