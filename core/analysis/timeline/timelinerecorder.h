// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/clusterobserver.h"
#include "core/analysis/timeline/logset.h"
#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineexcerpt.h"
#include "core/analysis/timeline/timelinekeeper.h"

#include <QObject>
#include <QTimer>

#include <memory>

namespace etcdscope {

class ClusterMonitor;
class Link;
class LiveFeed;
class Session;
class SessionUsage;
class TimelineStore;
struct MaintenanceStep;

/// Fills the timeline of a session from its cluster monitor, its watch and its own writes, whichever page is
/// shown. With a TimelineStore, it continues the timeline that is saved there.
class TimelineRecorder final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimelineRecorder)

public:
    /// `session` is open and has a monitor. `usage` is null for v2. `store` is null if the timeline is not
    /// saved. All three outlive this object.
    TimelineRecorder(Session &session, SessionUsage *usage, TimelineStore *store);
    ~TimelineRecorder() override = default;

    [[nodiscard]] Timeline &timeline() { return m_timeline; }
    /// The logs that the user has added to this tab. They are not saved with the timeline.
    [[nodiscard]] LogSet &logs() { return m_logs; }
    /// The pointers in the result are valid until control returns to the event loop.
    [[nodiscard]] TimelineSources sources() const;
    /// Whether the timeline is being saved to disk, so that the next session can continue it.
    [[nodiscard]] bool isSavingToDisk() const;
    /// Saves without the usual delay, if there is a store. Call it after adding marks to the RevisionClock.
    void saveSoon();

signals:
    void savingToDiskChanged();
    /// The saved timeline is of another cluster, or from before a restore.
    void clusterRestoredOrReplaced();

private:
    void connectStore();
    void connectMonitor();
    void connectFeed();
    void rememberLivePosition();
    void connectOwnRequests();
    void expectAlarm(const QString &kind, bool isRaised);
    void reportMaintenanceSteps();
    void dropFailedDisarmRequest(const MaintenanceStep &step);
    void passStateToObserver();
    void scheduleConfirmation();

    Session &m_session;
    Link &m_link;
    LiveFeed &m_feed;
    ClusterMonitor &m_monitor;
    TimelineStore *const m_store; // null = the timeline is not saved
    Timeline m_timeline;
    LogSet m_logs;
    ClusterObserver m_observer{m_timeline};
    std::optional<TimelineKeeper> m_keeper;
    std::unique_ptr<QObject> m_writes; // after m_keeper, so it is destroyed before the keeper's last save
    QTimer m_confirming;
    qint64 m_confirmedAt = 0;
    qint64 m_liveRevision = 0;
    qint64 m_liveAt = 0;
    const MaintenanceStep *m_workingStep = nullptr; // only compared, never dereferenced: it may dangle
    quint64 m_defragmented = 0;
    bool m_isRequestExpected = false;
};

} // namespace etcdscope
