// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/clustertimeline.h"

#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "ui/analysis/timeline/timelinepage.h"
#include "ui/cluster/page/health/healthpane.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/clocktext.h"

#include <QAction>
#include <QDateTime>
#include <QStringList>

#include <algorithm>
#include <array>
#include <map>

namespace etcdscope {

ClusterTimeline::ClusterTimeline(OpenTabs &openTabs, Session &session, SessionObservers &observers,
                                 ActionRegistry &registry, QWidget &workspace)
    : QObject(&workspace)
    , m_recorder(observers.recorder())
    , m_show(registry.add(&workspace,
                          {.id = "timeline.show", .text = tr("Show &Timeline"), .group = tr("Timeline")}))
    , m_page(new TimelinePage(openTabs, session, observers, registry, &workspace))
{
    m_page->hide();
    ActionRegistry::offerOnAllPages({m_show});
    m_show->setIcon(glyphIcon(Glyph::Clock));
    connect(m_show, &QAction::triggered, this, &ClusterTimeline::viewRequested);
}

void ClusterTimeline::setRecentEventsPane(HealthPane &pane)
{
    m_pane = &pane;
    connect(m_pane, &HealthPane::timelineRequested, this, [this] {
        m_page->extendSpanBackTo(m_recentSince);
        m_show->trigger();
    });
}

void ClusterTimeline::refresh()
{
    using enum TimelineEvent::Kind;
    constexpr qint64 lately = 6 * 3'600'000;
    const std::vector<TimelineEvent> &events = m_recorder->timeline().events();
    std::map<TimelineEvent::Kind, int> counts;
    int otherClusters = 0;
    qint64 last = 0;
    m_recentSince = 0;
    for (auto event = std::ranges::lower_bound(events, QDateTime::currentMSecsSinceEpoch() - lately, {},
                                               &TimelineEvent::latest);
         event != events.end(); ++event) {
        constexpr std::array told{MemberStopped,  MemberRestarted, LeaderChanged, LeaderLost,
                                  ConnectionLost, AlarmRaised,     Restored,      CheckFailed};
        if (std::ranges::count(told, event->kind) == 0)
            continue;
        ++(event->kind == Restored && event->formerWords == u"cluster" ? otherClusters : counts[event->kind]);
        m_recentSince = m_recentSince != 0 ? m_recentSince : event->latest;
        last = event->latest;
    }
    QStringList parts;
    if (const int count = counts[LeaderLost])
        parts += tr("%n period(s) without a leader", nullptr, count);
    if (const int count = counts[ConnectionLost])
        parts += tr("%n lost connection(s)", nullptr, count);
    if (const int count = counts[MemberStopped])
        parts += tr("%n member outage(s)", nullptr, count);
    if (const int count = counts[MemberRestarted])
        parts += tr("%n restart(s)", nullptr, count);
    if (const int count = counts[LeaderChanged])
        parts += tr("%n leader change(s)", nullptr, count);
    if (const int count = counts[AlarmRaised])
        parts += tr("%n alarm(s)", nullptr, count);
    if (const int count = counts[Restored])
        parts += tr("%n restore(s)", nullptr, count);
    if (otherClusters > 0)
        parts += tr("%n cluster ID change(s)", nullptr, otherClusters);
    if (const int count = counts[CheckFailed])
        parts += tr("%n failed check(s)", nullptr, count);
    if (m_pane)
        m_pane->showRecent(parts.join(tr(", ")), momentText(last));
}

} // namespace etcdscope
