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

/// The timeline's place in the Cluster workspace: its page, the switch to it, the worst finding above it, and
/// the recent events on Members. Recording runs for as long as this exists.
class ClusterTimeline final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ClusterTimeline)

public:
    /// All are borrowed. `workspace` owns this object and the page. `showMembers` leads away from the page.
    ClusterTimeline(OpenTabs &openTabs, Session &session, SessionObservers &observers,
                    ActionRegistry &registry, QAction *showMembers, QWidget &workspace);

    /// Hidden until the workspace shows it.
    [[nodiscard]] TimelinePage *page() const { return m_page; }
    /// For the page of the members.
    [[nodiscard]] QWidget *newSwitch(QWidget *parent) { return newSwitch(false, parent); }
    /// Keeps the recent events of `pane` up to date. It is borrowed.
    void reportTo(HealthPane &pane);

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
    FindingText m_worst; // that the page's notice shows
    qint64 m_recentSince = 0;
};

} // namespace etcdscope
