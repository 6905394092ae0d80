// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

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

/// Adds the timeline to the Cluster page: the Timeline view, and the recent events on Members. Creating it
/// starts the recording.
class ClusterTimeline final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterTimeline)

public:
    /// All are borrowed. `workspace` owns this object and the page.
    ClusterTimeline(OpenTabs &openTabs, Session &session, SessionObservers &observers,
                    ActionRegistry &registry, QWidget &workspace);

    /// Hidden until the workspace shows it.
    [[nodiscard]] TimelinePage *page() const { return m_page; }
    /// Makes refresh() show the recent events in `pane`, which is borrowed.
    void setRecentEventsPane(HealthPane &pane);
    void refresh();

signals:
    void viewRequested();

private:
    TimelineRecorder *const m_recorder;
    QAction *m_show;
    TimelinePage *m_page;
    HealthPane *m_pane = nullptr;
    qint64 m_recentSince = 0;
};

} // namespace etcdscope
