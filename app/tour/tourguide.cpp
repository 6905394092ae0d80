// SPDX-License-Identifier: Apache-2.0
#include "app/tour/tourguide.h"

#include "app/tour/tourstop.h"
#include "app/tour/troublemenu.h"
#include "core/models/searchresults.h"
#include "core/session/session.h"
#include "ui/keylist/search/conditionsearch.h"
#include "ui/keys/keyspaceview.h"
#include "ui/keys/keysworkspace.h"
#include "ui/keys/parts/keynavigator.h"
#include "ui/query/queryfield.h"
#include "ui/watch/eventpanel.h"
#include "ui/widgets/announce.h"
#include "ui/widgets/groupedlist.h"
#include "ui/window/sessionview.h"
#include "ui/workspace/workspace.h"

#include <QEvent>
#include <QKeySequence>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace etcdscope {

TourGuide::TourGuide(SessionView &view, TroubleMenu &scenarios)
    : m_view(view)
    , m_scenarios(scenarios)
    , m_steps{{QStringLiteral("edit"), tr("Change a value"), tr("In limits.json, change refundDays to 60.")},
              {QStringLiteral("undo"), tr("Save and undo"),
               tr("Save an edit with %1, then click Undo in the status bar.")
                   .arg(QKeySequence(QKeySequence::Save).toString(QKeySequence::NativeText))},
              {QStringLiteral("search"), tr("Search inside values"),
               tr("Search for “%1”, and press Enter.").arg(QLatin1String(sampleQuery))},
              {QStringLiteral("watch"), tr("Watch keys change"), tr("Select an event to see its diff.")},
              {QStringLiteral("lock"), tr("See who holds a lock"),
               tr("Select a lock to see its holder and its queue.")},
              {QStringLiteral("leader"), tr("Stop the leader"), tr("Under Scenarios, choose Stop Leader.")}}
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
    m_isOpen = true;
    placePanel();
}

void TourGuide::connectToPages()
{
    constexpr Qt::ConnectionType once = Qt::UniqueConnection;
    for (Link *const link : m_view.session().links()) {
        connect(&link->keys().drafts(), &DraftStore::changed, this, &TourGuide::checkEditStep, once);
        connect(&link->keys().journal(), &Journal::added, this, &TourGuide::checkEditAndUndoSteps, once);
    }
    if (const Workspace *const keys = m_view.workspace("keys")) {
        for (ConditionSearch *const conditions : keys->findChildren<ConditionSearch *>())
            connect(&conditions->search(), &QuerySearch::resultsOrStateChanged, this,
                    &TourGuide::checkSearchStep, once);
        for (const SearchResults *const results : keys->findChildren<SearchResults *>())
            connect(&results->fullSearch(), &QuerySearch::resultsOrStateChanged, this,
                    &TourGuide::checkSearchStep, once);
    }
    if (const Workspace *const watch = m_view.workspace("watch"))
        connect(watch->findChild<EventPanel *>(), &EventPanel::chosenChanged, this,
                &TourGuide::checkWatchStep, once);
    if (const Workspace *const locks = m_view.workspace("locks"))
        connect(locks->findChild<GroupedList *>(QStringLiteral("locksList")), &GroupedList::chosen, this,
                &TourGuide::markLockStepDone, once);
    for (Workspace *const page : m_view.workspaces())
        page->installEventFilter(this);
    placePanelLater();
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

void TourGuide::checkWatchStep()
{
    if (static_cast<const EventPanel *>(sender())->chosen())
        markStepDone(Watch);
}

void TourGuide::markStepDone(Step step)
{
    if (std::exchange(m_steps[step].isDone, true))
        return;
    if (m_current == step || m_steps[m_current].isDone) {
        const auto next = std::ranges::find(m_steps, false, &TourStep::isDone);
        m_current = next == m_steps.end() ? -1 : int(next - m_steps.begin());
    }
    if (m_panel) {
        m_panel->showProgress(m_steps, m_current);
        announce(*m_panel, TourPanel::tr("%1 (done)").arg(m_steps[step].title));
    }
}

/// Navigates to the place where the user can perform this step of the tour.
void TourGuide::goToStep(int step)
{
    m_current = step;
    m_panel->showProgress(m_steps, m_current);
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

bool TourGuide::eventFilter(QObject *watched, QEvent *event)
{
    // Ignore a pane's resize while the checklist is outside it, or it would move back and forth forever.
    const bool mayMove =
        qobject_cast<Workspace *>(watched) || !m_panel || !qobject_cast<Workspace *>(m_panel->parent());
    if (event->type() == QEvent::Show || event->type() == QEvent::Hide ||
        (event->type() == QEvent::Resize && mayMove))
        placePanelLater();
    return QObject::eventFilter(watched, event);
}

void TourGuide::placePanelLater()
{
    if (m_isOpen && !std::exchange(m_willPlace, true))
        QMetaObject::invokeMethod(this, &TourGuide::placePanel, Qt::QueuedConnection);
}

/// Puts the checklist into a pane's layout. As an overlay, it would cover buttons and sheets.
void TourGuide::placePanel()
{
    m_willPlace = false;
    Workspace *const page = m_view.workspace(m_view.currentWorkspace());
    if (!m_isOpen || !page || !m_view.session().firstLink())
        return;
    auto *const column = qobject_cast<QVBoxLayout *>(choosePaneForTourPanel(*page)->layout());
    if (!column)
        return;
    if (!m_panel) {
        m_panel = new TourPanel(m_steps, column->parentWidget());
        m_panel->showProgress(m_steps, m_current);
        connect(m_panel, &TourPanel::stepChosen, this, &TourGuide::goToStep);
        connect(m_panel, &TourPanel::closeRequested, this, [this] {
            m_isOpen = false;
            if (m_panel->isAncestorOf(m_view.window()->focusWidget()))
                m_view.focusFirst();
            m_panel->hide();
            std::exchange(m_panel, nullptr)->deleteLater();
        });
    }
    if (column->indexOf(m_panel) != column->count() - 1) {
        column->removeWidget(m_panel);
        column->addWidget(m_panel);
        m_panel->show();
    }
}

/// Returns the widget that should hold the checklist: the left pane of the page's splitter, or the whole page
/// if there is no splitter or that pane is too small.
QWidget *TourGuide::choosePaneForTourPanel(QWidget &page)
{
    constexpr int minLines = 34;
    constexpr int minCharacters = 44;
    QList<QSplitter *> splitters = page.findChildren<QSplitter *>();
    splitters.removeIf([](const QSplitter *splitter) {
        return splitter->orientation() == Qt::Vertical || splitter->count() < 2;
    });
    for (const QSplitter *const splitter : std::as_const(splitters))
        splitter->widget(0)->installEventFilter(this);
    const auto outermost = std::ranges::find_if(
        splitters, [&page](const QSplitter *splitter) { return splitter->isVisibleTo(&page); });
    if (outermost == splitters.end() || page.height() < minLines * page.fontMetrics().height())
        return &page;
    QWidget *const left = (*outermost)->widget(0);
    const bool hasRoom =
        !left->isHidden() && left->width() >= minCharacters * page.fontMetrics().averageCharWidth();
    return hasRoom && qobject_cast<QVBoxLayout *>(left->layout()) ? left : &page;
}

} // namespace etcdscope
