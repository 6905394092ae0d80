// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/clustertimeline.h"

#include "core/timeline/sessionobservers.h"
#include "core/timeline/timelinerecorder.h"
#include "ui/cluster/healthpane.h"
#include "ui/timeline/timelinepage.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/clocktext.h"

#include <QAbstractButton>
#include <QAction>
#include <QButtonGroup>
#include <QDateTime>
#include <QHBoxLayout>
#include <QPushButton>
#include <QStringList>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace etcdscope {

ClusterTimeline::ClusterTimeline(OpenTabs &openTabs, Session &session, SessionObservers &observers,
                                 ActionRegistry &registry, QAction *showMembers, QWidget &workspace)
    : QObject(&workspace)
    , m_recorder(observers.recorder())
    , m_showMembers(showMembers)
    , m_show(registry.add(&workspace,
                          {.id = "timeline.show", .text = tr("Show &Timeline"), .group = tr("Timeline")}))
    , m_page(new TimelinePage(openTabs, session, observers, registry, &workspace))
    , m_verdict(new VerdictLabel(QStringLiteral("timelineVerdict"), m_page))
{
    m_page->hide();
    m_page->addToHead(m_verdict);
    m_page->addToHead(newSwitch(true, m_page));
    m_page->notice().setObjectName(QStringLiteral("timelineFinding"));
    m_page->notice().setClosable(false);
    ActionRegistry::offerOnAllPages({m_show});
    m_show->setIcon(glyphIcon(Glyph::Clock));
    connect(m_show, &QAction::triggered, this, [this] { emit pageRequested(m_page); });
}

/// Creates a Members | Timeline switch. Each of the two pages has its own, with that page's button checked.
QWidget *ClusterTimeline::newSwitch(bool isOnTimeline, QWidget *parent)
{
    auto *const control = new QWidget(parent);
    auto *const group = new QButtonGroup(control);
    control->setLayout(newSegments(
        *group, {{tr("Members"), "clusterShowMembers"}, {tr("Timeline"), "clusterShowTimeline"}}, control));
    control->layout()->setContentsMargins(0, 0, 0, 0);
    QAbstractButton *const own = group->button(isOnTimeline ? 1 : 0);
    own->setChecked(true);
    connect(group->button(isOnTimeline ? 0 : 1), &QAbstractButton::clicked, this, [this, own, isOnTimeline] {
        own->setChecked(true);
        (isOnTimeline ? m_showMembers : m_show)->trigger();
    });
    return control;
}

void ClusterTimeline::setRecentEventsPane(HealthPane &pane)
{
    m_pane = &pane;
    connect(m_pane, &HealthPane::timelineRequested, this, [this] {
        m_page->extendSpanBackTo(m_recentSince);
        m_show->trigger();
    });
}

void ClusterTimeline::refresh(const Health &health, const std::vector<FindingText> &findings)
{
    if (!m_page->isVisible())
        return showRecent();
    m_verdict->showHealth(health);
    MessageBar &notice = m_page->notice();
    if (findings.empty() || findings.front().finding.severity == Severity::Note)
        return notice.dismiss();
    const FindingText former = std::exchange(m_worst, findings.front());
    // Leave an unchanged notice alone. Showing it again would announce it again, and take its buttons' focus.
    if (!notice.isHidden() && former.headline == m_worst.headline && former.step == m_worst.step &&
        former.finding.severity == m_worst.finding.severity)
        return;
    notice.showMessage(m_worst.finding.severity, m_worst.headline, m_worst.advice);
    if (m_worst.step != FindingText::Step::None)
        connect(notice.addButton(m_worst.button(), QStringLiteral("findingStep")), &QPushButton::clicked,
                this, [this] { emit stepChosen(FindingText(m_worst)); });
    if (const FindingText usage{{}, {}, FindingText::Step::ShowUsage};
        m_worst.step == FindingText::Step::Recover)
        connect(notice.addButton(usage.button(), QStringLiteral("findingUsage")), &QPushButton::clicked, this,
                [this, usage] { emit stepChosen(usage); });
}

void ClusterTimeline::showRecent()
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
