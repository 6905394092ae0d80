// SPDX-License-Identifier: Apache-2.0
#include "app/tour/tourguide.h"

#include "app/tour/tourstop.h"
#include "app/tour/troublemenu.h"
#include "core/connections/session/session.h"
#include "core/models/searchresults.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/query/queryfield.h"
#include "ui/watch/watchworkspace.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/listworkspace.h"

#include <QKeySequence>

#include <utility>

namespace etcdscope {

TourGuide::TourGuide(SessionView &view, TroubleMenu &scenarios)
    : m_view(view)
    , m_scenarios(scenarios)
    , m_steps{{tr("Change a value"), tr("In limits.json, change refundDays to 60.")},
              {tr("Save and undo"),
               tr("Save an edit with %1, then click Undo in the status bar.")
                   .arg(QKeySequence(QKeySequence::Save).toString(QKeySequence::NativeText))},
              {tr("Search inside values"),
               tr("Search for “%1”, and press Enter.").arg(QLatin1String(sampleQuery))},
              {tr("Watch keys change"), tr("Select an event to see its diff.")},
              {tr("See who holds a lock"), tr("Select a lock to see its holder and its queue.")},
              {tr("Stop the leader"), tr("Under Scenarios, choose Stop Leader.")}}
{
    connect(&scenarios, &TroubleMenu::leaderStopped, this, [this] { markStepDone(Leader); });
    // Call connectToPages() again whenever a page is created or a v2 connection is added.
    connect(&view, &SessionView::actionsChanged, this, &TourGuide::connectToPages, Qt::QueuedConnection);
    connect(&view.session(), &Session::linkAdded, this, &TourGuide::connectToPages, Qt::QueuedConnection);
    connectToPages();
}

TourGuide::~TourGuide()
{
    delete m_panel;
}

void TourGuide::open()
{
    if (m_panel)
        return;
    m_panel = new TourPanel(&m_view);
    m_panel->showProgress(m_steps, m_current, false);
    m_panel->setConnected(m_view.session().firstLink() != nullptr);
    m_view.addBar(*m_panel);
    connect(m_panel, &TourPanel::showMeRequested, this, &TourGuide::goToCurrentStep);
    connect(m_panel, &TourPanel::nextRequested, this, &TourGuide::turnToNextStep);
    connect(m_panel, &TourPanel::closeRequested, this, [this] {
        if (m_panel->isAncestorOf(m_view.window()->focusWidget()))
            m_view.focusFirst();
        m_panel->hide();
        std::exchange(m_panel, nullptr)->deleteLater();
    });
}

void TourGuide::connectToPages()
{
    constexpr Qt::ConnectionType once = Qt::UniqueConnection;
    if (m_panel)
        m_panel->setConnected(m_view.session().firstLink() != nullptr);
    for (Link *const link : m_view.session().links()) {
        connect(&link->keys().drafts(), &DraftStore::changed, this, &TourGuide::checkEditStep, once);
        connect(&link->keys().journal(), &Journal::added, this, &TourGuide::checkEditAndUndoSteps, once);
    }
    const auto *const keys = qobject_cast<KeysWorkspace *>(m_view.workspace("keys"));
    for (Link *const link : m_view.session().links()) {
        const KeySpaceView *const view = keys ? keys->viewOf(link->keys()) : nullptr;
        if (!view)
            continue;
        connect(&view->browser().conditionSearch().search(), &QuerySearch::resultsOrStateChanged, this,
                &TourGuide::checkSearchStep, once);
        connect(&view->browser().textResults().fullSearch(), &QuerySearch::resultsOrStateChanged, this,
                &TourGuide::checkSearchStep, once);
    }
    if (const auto *const watch = qobject_cast<WatchWorkspace *>(m_view.workspace("watch")))
        connect(watch, &WatchWorkspace::eventChosen, this, &TourGuide::markWatchStepDone, once);
    if (const auto *const locks = qobject_cast<ListWorkspace *>(m_view.workspace("locks")))
        connect(locks, &ListWorkspace::rowChosen, this, &TourGuide::markLockStepDone, once);
}

void TourGuide::checkEditStep(const QByteArray &key)
{
    if (static_cast<const DraftStore *>(sender())->contains(key))
        markStepDone(Edit);
}

void TourGuide::checkEditAndUndoSteps(quint64 run)
{
    const JournalRun *const written = static_cast<const Journal *>(sender())->find(run);
    if (written && written->tag.kind == RunTag::Kind::Undo)
        markStepDone(Undo);
    else if (written && written->summary().changed > 0) // a table cell is saved without a draft
        markStepDone(Edit);
}

void TourGuide::checkSearchStep()
{
    const auto *const search = static_cast<const QuerySearch *>(sender());
    if (search->state() == QuerySearch::State::Complete && search->wouldRead(search->query()))
        markStepDone(Search);
}

void TourGuide::markStepDone(Step step)
{
    if (std::exchange(m_steps[step].isDone, true))
        return;
    if (m_current == step)
        turnToNextStep();
    else if (m_panel)
        m_panel->showProgress(m_steps, m_current, false);
    if (m_panel)
        announce(*m_panel, TourPanel::tr("%1 (done)").arg(m_steps[step].title));
}

/// After the last step come those that were skipped.
void TourGuide::turnToNextStep()
{
    const int count = int(m_steps.size());
    const int former = std::exchange(m_current, -1);
    for (int ahead = count; ahead > 0; --ahead) {
        if (const int step = (former + ahead) % count; !m_steps[step].isDone)
            m_current = step;
    }
    if (m_panel)
        m_panel->showProgress(m_steps, m_current, false);
}

/// Navigates to the place where the user can perform the step.
void TourGuide::goToCurrentStep()
{
    if (!m_view.session().firstLink())
        return;
    const int step = m_current;
    m_panel->showProgress(m_steps, m_current, true);
    const auto showPage = [this](const char *id) {
        m_view.showWorkspace(id);
        m_view.focusFirst();
        return m_view.workspace(id);
    };
    KeySpace &keys = m_view.session().firstLink()->keys();
    const QByteArray edited = keys.drafts().keys().value(0);
    if (step == Undo && edited.isEmpty() && !keys.journal().runs().empty()) {
        showPage("changes"); // this page has Undo even after the status bar's button is gone
    } else if (step == Edit || step == Undo) {
        auto *const page = static_cast<KeysWorkspace *>(showPage("keys"));
        page->showItem(ToKey{step == Undo && !edited.isEmpty() ? edited : limitsKey});
        page->openView().navigator().focusValue();
    } else if (step == Search) {
        showPage("keys")->showItem(ToResults());
        if (auto *const field = qobject_cast<QueryField *>(m_view.window()->focusWidget()))
            field->setQuery({.pattern = {QLatin1String(sampleQuery)}});
    } else if (step == Watch) {
        if (Workspace *const watch = showPage("watch"); watch->saveState().isEmpty()) // it has no watch
            watch->showItem(ToWatch{.item = livePrefix, .isFolder = true});
    } else if (step == Lock) {
        showPage("locks");
    } else {
        showPage("cluster");
        m_scenarios.openMenuAtStopLeader();
    }
}

} // namespace etcdscope
