// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/cluster/verdictlabel.h"
#include "ui/text/cluster/findingtext.h"

#include <QObject>

#include <vector>

class QAction;
class QWidget;

namespace etcdscope {

class ActionRegistry;
class HealthPane;
class OpenTabs;
class Session;
class SessionObservers;
class TimelinePage;
class TimelineRecorder;

/// Adds the timeline to the Cluster page: the Timeline view with the worst finding above it, the switch
/// between Members and Timeline, and the recent events on Members. Creating it starts the recording.
class ClusterTimeline final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterTimeline)

public:
    /// All are borrowed. `workspace` owns this object and the page. `showMembers` switches to Members.
    ClusterTimeline(OpenTabs &openTabs, Session &session, SessionObservers &observers,
                    ActionRegistry &registry, QAction *showMembers, QWidget &workspace);

    /// Hidden until the workspace shows it.
    [[nodiscard]] TimelinePage *page() const { return m_page; }
    [[nodiscard]] QWidget *newSwitch(QWidget *parent) { return newSwitch(false, parent); }
    /// Makes refresh() show the recent events in `pane`, which is borrowed.
    void setRecentEventsPane(HealthPane &pane);

    /// Brings the recent events and the notice up to date. `findings` are those of the cluster, worst first.
    void refresh(const Health &health, const std::vector<FindingText> &findings);

signals:
    void pageRequested(QWidget *page);
    void stepChosen(const etcdscope::FindingText &finding);

private:
    [[nodiscard]] QWidget *newSwitch(bool isOnTimeline, QWidget *parent);
    void showRecent();

    TimelineRecorder *const m_recorder;
    QAction *m_showMembers;
    QAction *m_show;
    TimelinePage *m_page;
    VerdictLabel *m_verdict;
    HealthPane *m_pane = nullptr;
    FindingText m_worst; // the finding that the page's notice shows
    qint64 m_recentSince = 0;
};

} // namespace etcdscope
