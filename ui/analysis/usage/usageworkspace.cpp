// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/usage/usageworkspace.h"

#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/usage/exactusage.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/base/async/background.h"
#include "core/connections/session/session.h"
#include "ui/analysis/usage/measuresheet.h"
#include "ui/analysis/usage/usagebreakdown.h"
#include "ui/analysis/usage/usagepage.h"
#include "ui/analysis/usage/usagetreemap.h"
#include "ui/text/kinetext.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/sheets/sheetstack.h"
#include "ui/workspace/tablocation.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QKeyEvent>
#include <QPushButton>

#include <algorithm>
#include <functional>
#include <utility>

namespace etcdscope {

UsageWorkspace::UsageWorkspace(Session &session, SessionObservers &observers, ActionRegistry &registry,
                               QWidget *parent)
    : Workspace(parent)
    , m_session(session)
    , m_registry(registry)
    , m_usage(observers.usage())
    , m_target(new WriteTarget(session, this))
    , m_sheets(new SheetStack(QStringLiteral("usage"), this))
{
    setObjectName(QStringLiteral("usageWorkspace"));
    framePage(*this, {.content = m_sheets});
    buildActions();
    connect(m_sheets, &SheetStack::sheetLeft, this, &UsageWorkspace::focusFirst);
    connect(m_usage, &SessionUsage::surveyChanged, this, &UsageWorkspace::showSurveyState);
    connect(m_usage, &SessionUsage::reportChanged, this, &UsageWorkspace::updateActions);
    connect(m_usage, &SessionUsage::liveStatisticsUpdated, this, &UsageWorkspace::refreshAfterMaintenance);
    connect(&session, &Session::rightsChanged, this, &UsageWorkspace::updateActions);
    connect(&session, &Session::stateChanged, this, &UsageWorkspace::updateActions);
    connect(&session, &Session::refreshed, this, [this] {
        if (isVisible() && !m_usage->isSurveying())
            refresh();
    });
}

UsageWorkspace::~UsageWorkspace()
{
    m_usage->disconnect(this);
    delete m_sheets;
}

void UsageWorkspace::buildActions()
{
    using enum ActionRegistry::Effect;
    const auto add = [this](const QByteArray &verb, const QString &text, ActionRegistry::Effect effect,
                            const std::function<void()> &act) {
        QAction *const action =
            m_registry.add(this, {.id = "usage." + verb, .text = text, .group = title(), .effect = effect});
        connect(action, &QAction::triggered, this, act);
        return action;
    };
    m_actions.measure = add("measure", tr("&Measure Exactly…"), Reads, [this] { requestExactMeasurement(); });
    m_actions.refresh = add("refresh", tr("&Refresh"), Reads, [this] { refresh(); });
    m_actions.stop = add("stop", tr("&Stop"), Local, [this] {
        if (m_usage->isSurveying())
            m_usage->survey()->stop();
    });
    m_actions.culprit = add("culprit", tr("Select &Largest"), Local, [this] { selectRow({}, false); });
    ActionRegistry::offerOnAllPages({m_actions.measure, m_actions.stop, m_actions.culprit});
    m_actions.measure->setIcon(glyphIcon(Glyph::Refresh));
    updateActions();
}

void UsageWorkspace::updateActions()
{
    const auto offer = &ActionRegistry::setUnavailableIf;
    const UsageSurvey *const survey = m_usage->survey();
    const auto &rights = m_session.firstLink()->rights().rights();
    const std::pair closed{m_session.state() != Session::State::Open, tr("The tab is not connected.")};
    const std::pair measuring{m_usage->isSurveying() && survey->step() != UsageSurvey::Step::Estimating,
                              tr("The database is being measured.")};
    offer(m_actions.measure, {{m_usage->isFile(), tr("The sizes of a snapshot are already exact.")},
                              closed,
                              measuring,
                              {rights && !rights->everything,
                               tr("This requires the root role. Sign in as a user who has it.")}});
    offer(m_actions.refresh, {closed, measuring});
    offer(m_actions.stop, {{!m_usage->isSurveying(), tr("Nothing is being read.")}});
    offer(m_actions.culprit, {{m_usage->largestSpaceConsumer().name.isEmpty(),
                               tr("No key or folder is known to take a third of the file.")}});
}

void UsageWorkspace::buildPage()
{
    if (m_breakdown)
        return;
    auto *const page = new UsagePage(m_session, *m_usage, *m_target, m_actions, m_registry, *this, m_sheets);
    m_breakdown = &page->breakdown();
    connect(&m_breakdown->treemap(), &UsageTreemap::folderChanged, this, &UsageWorkspace::locationChanged);
    m_sheets->setPage(page);
    m_breakdown->reveal({}, false);
    if (!m_state.isEmpty())
        m_breakdown->restoreState(m_state);
}

void UsageWorkspace::showEvent(QShowEvent *event)
{
    Workspace::showEvent(event);
    buildPage();
    if (!event->spontaneous() && m_session.state() == Session::State::Open &&
        !m_usage->hasExactClusterReport())
        m_usage->refreshIfStale();
}

void UsageWorkspace::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && m_usage->isSurveying())
        m_actions.stop->trigger();
    else
        Workspace::keyPressEvent(event);
}

void UsageWorkspace::focusFirst()
{
    buildPage();
    if (m_sheets->sheet())
        m_sheets->sheet()->setFocus(Qt::OtherFocusReason);
    else
        m_breakdown->focusFirst();
}

void UsageWorkspace::showItem(const Destination &destination)
{
    if (!m_usage->hasExactClusterReport() && m_usage->memberStatusIfDbSizeChanged() &&
        !m_usage->isSurveying())
        refreshIfQuick();
    if (const auto *const to = std::get_if<ToUsage>(&destination))
        selectRow(to->item, to->isFolder);
}

void UsageWorkspace::selectRow(const QByteArray &name, bool isFolder)
{
    m_sheets->closeSheet();
    focusFirst();
    m_breakdown->reveal(name, isFolder);
}

void UsageWorkspace::fillLocation(Location &location) const
{
    const auto *const map = m_breakdown ? &m_breakdown->treemap() : nullptr;
    location.isCovered = map && map->canGoBack() && map->isVisibleTo(this);
}

void UsageWorkspace::uncover()
{
    if (m_breakdown)
        m_breakdown->treemap().goBack();
}

QJsonObject UsageWorkspace::saveState() const
{
    return m_breakdown ? m_breakdown->saveState() : m_state;
}

void UsageWorkspace::restoreState(const QJsonObject &state)
{
    m_state = state;
    if (m_breakdown)
        m_breakdown->restoreState(state);
}

void UsageWorkspace::showSurveyState()
{
    updateActions();
    const UsageSurvey *const survey = m_usage->survey();
    MessageBar &message = m_sheets->message();
    if (m_usage->isSurveying()) {
        m_peak = {};
        m_knownCompaction = m_usage->lastCompaction();
    }
    if (!survey || survey->state() != Job::State::Failed) {
        message.dismiss();
        return;
    }
    const bool wasMeasuring = !m_usage->isFile() && survey->step() != UsageSurvey::Step::Estimating;
    const QString cause = surveyFailureSentence(*survey);
    message.showMessage(Severity::Critical,
                        wasMeasuring ? tr("The database was not measured. %1").arg(cause) : cause);
    connect(message.addButton(tr("Retry"), QStringLiteral("usageRetry")), &QPushButton::clicked,
            wasMeasuring ? m_actions.measure : m_actions.refresh, &QAction::trigger, Qt::QueuedConnection);
}

void UsageWorkspace::refresh()
{
    if (m_session.state() == Session::State::Open)
        m_usage->refresh();
}

void UsageWorkspace::refreshIfQuick()
{
    if (m_session.state() == Session::State::Open)
        m_usage->refreshIfQuick();
}

/// Runs every second, and refreshes the estimate if a compaction was detected or the DB size has shrunk. It
/// polls because a compaction frees its pages only some time after it was requested.
void UsageWorkspace::refreshAfterMaintenance()
{
    if (isVisible() && !m_usage->survey() && !m_usage->unfilteredReport())
        refreshIfQuick(); // no report yet, as the cluster was unreachable when the page was shown
    const MemberState *const member = m_usage->memberWithLargestDatabase();
    // survey() stays set after a failure or a stop, so such a survey is not restarted automatically.
    const bool hasFinishedEstimate =
        !m_usage->survey() && m_usage->unfilteredReport() && !m_usage->hasExactClusterReport();
    if (!isVisible() || !hasFinishedEstimate || !member || !member->status)
        return;
    const MemberStatus &status = *member->status;
    if (m_peak.memberId != status.memberId)
        m_peak = {.memberId = status.memberId};
    m_peak.file = std::max(m_peak.file, status.databaseSize);
    m_peak.inUse = std::max(m_peak.inUse, status.databaseInUse);
    const qint64 compaction = m_usage->lastCompaction();
    const bool isCompacted = compaction > m_knownCompaction && compaction > m_usage->unfilteredReport()->time;
    const qint64 freed = std::max(m_peak.file - status.databaseSize, m_peak.inUse - status.databaseInUse);
    // A smaller drop of the DB size causes no refresh, because it varies by a few pages with each write.
    constexpr qint64 noise = 64 * 1'024;
    if (isCompacted || freed > std::max(noise, m_peak.file / 10))
        refreshIfQuick();
}

void UsageWorkspace::requestExactMeasurement()
{
    if (!m_hasAgreedToMeasure || m_target->environment().isProduction()) {
        showMeasureSheet();
        return;
    }
    inBackground(
        this, [bytes = MeasureSheet::snapshotBytes(m_session)] { return ExactUsage::checkDiskSpace(bytes); },
        [this](const ExactUsage::Room &room) {
            if (!room.isEnough)
                showMeasureSheet();
            else if (m_actions.measure->isEnabled())
                m_usage->measureUsageFromSnapshot();
        });
}

void UsageWorkspace::showMeasureSheet()
{
    buildPage();
    auto *const sheet = new MeasureSheet(m_session, *m_target);
    connect(sheet, &EffectSheet::confirmed, this, [this] {
        m_hasAgreedToMeasure = true;
        m_sheets->closeSheet();
        if (m_actions.measure->isEnabled())
            m_usage->measureUsageFromSnapshot();
    });
    m_sheets->present(sheet);
}

WorkspaceSpec usageWorkspace()
{
    return {.id = "usage",
            .title = UsageWorkspace::tr("Usage"),
            .icon = glyphIcon(Glyph::Usage),
            .make = [](const TabContext &tab, QWidget *parent) -> Workspace * {
                auto *const page = new UsageWorkspace(tab.session, tab.observers, tab.actions, parent);
                QObject::connect(
                    page, &UsageWorkspace::locationChanged, &tab.location,
                    [&location = tab.location] { location.recordMove(TabLocation::Arrival::Redirect); });
                return page;
            },
            .whyNot =
                [](Session &session) {
                    if (showsKine(session))
                        return kineLacksText();
                    return session.firstLink()->api() == Api::V3
                               ? QString()
                               : UsageWorkspace::tr("The v2 API keeps its keys in memory. It has no "
                                                    "database file, no old revisions and no quota.");
                }};
}

} // namespace etcdscope
