// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/clusterworkspace.h"

#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/base/async/background.h"
#include "core/base/files/wholefile.h"
#include "core/connections/session/session.h"
#include "ui/analysis/datadir/quorumguide.h"
#include "ui/analysis/timeline/timelinepage.h"
#include "ui/cluster/page/clusterboard.h"
#include "ui/cluster/page/clustertimeline.h"
#include "ui/cluster/page/diff/diffpage.h"
#include "ui/cluster/page/health/hashmessage.h"
#include "ui/cluster/page/health/healthpane.h"
#include "ui/cluster/page/health/verdictbar.h"
#include "ui/cluster/page/maintenance/maintenancetools.h"
#include "ui/cluster/page/members/memberpage.h"
#include "ui/cluster/page/members/membertools.h"
#include "ui/cluster/page/snapshotworkspace.h"
#include "ui/cluster/traffic/trafficview.h"
#include "ui/kubernetes/objectchecktool.h"
#include "ui/text/cluster/alerttext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/quorumtext.h"
#include "ui/text/errortext.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/chosenshell.h"
#include "ui/workspace/pageframe.h"
#include "ui/workspace/savepath.h"
#include "ui/workspace/sheets/sheet.h"
#include "ui/workspace/sheets/sheetstack.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QBuffer>
#include <QClipboard>
#include <QDateTime>
#include <QDir>
#include <QGuiApplication>
#include <QHideEvent>
#include <QJsonObject>
#include <QKeyEvent>
#include <QList>
#include <QShowEvent>
#include <QStringList>
#include <QUrl>

#include <algorithm>

namespace etcdscope {

ClusterWorkspace::ClusterWorkspace(OpenTabs &openTabs, Session &session, SessionObservers &observers,
                                   ActionRegistry &registry, QWidget *parent)
    : AlertingWorkspace(parent)
    , m_openTabs(openTabs)
    , m_session(session)
    , m_monitor(*session.monitor())
    , m_usage(observers.usage())
    , m_target(new WriteTarget(session, this))
    , m_sheets(new SheetStack(QStringLiteral("cluster"), this))
{
    setObjectName(QStringLiteral("clusterWorkspace"));
    framePage(*this, {.content = m_sheets});
    buildActions(registry);
    m_memberTools = new MemberTools(session, *m_target, *m_sheets, m_actions, this);
    connect(m_memberTools, &MemberTools::pageRequested, this, &ClusterWorkspace::showPage);
    connect(m_memberTools, &MemberTools::copyRequested, this, &ClusterWorkspace::copy);
    connect(m_memberTools, &MemberTools::messageRequested, this, &Workspace::messageRequested);
    connect(m_memberTools, &MemberTools::changeApplied, this, [this](const MemberChange &change) {
        const bool isGuided = m_memberTools->isReplacementPage(m_front);
        m_awaitedPeer = change.adds() && !isGuided ? change.peerUrls.first() : QString();
    });
    m_timeline = new ClusterTimeline(m_openTabs, session, observers, registry, *this);
    m_actions.saveReport = m_timeline->page()->reportAction();
    connect(m_timeline, &ClusterTimeline::viewRequested, this, [this] { showView(View::Timeline); });
    m_tools = new MaintenanceTools(m_openTabs, session, m_monitor, m_usage, *m_target, *m_sheets, m_actions,
                                   registry, *this);
    connect(m_tools, &MaintenanceTools::pageRequested, this, &ClusterWorkspace::showPage);
    connect(m_tools, &MaintenanceTools::copyRequested, this, &ClusterWorkspace::copy);
    connect(m_tools, &MaintenanceTools::messageRequested, this, &Workspace::messageRequested);
    connect(m_tools, &MaintenanceTools::snapshotRequested, this, &Workspace::snapshotRequested);
    connect(m_tools, &MaintenanceTools::changed, this, &ClusterWorkspace::refresh);
    m_objectCheck = new ObjectCheckTool(session, observers.apiServerPrefixes(session.firstLink()->keys()),
                                        registry, m_actions.showBoard, *this);
    connect(m_objectCheck, &ObjectCheckTool::pageRequested, this, &ClusterWorkspace::showPage);
    updateActions();
    connect(m_target, &WriteTarget::unlockRequested, this, &Workspace::unlockRequested);
    connect(m_sheets, &SheetStack::sheetLeft, this, &ClusterWorkspace::focusFirst);
    connect(&m_monitor, &ClusterMonitor::changed, this, &ClusterWorkspace::refresh);
    connect(&m_monitor, &ClusterMonitor::hashesCompared, this, [this] {
        updateActions();
        HashMessage::show(m_sheets->message(), m_monitor, *m_actions.compareHashes);
    });
    connect(&session, &Session::linkAdded, this,
            [this](Link *link) { link->setWantsLocalReads(m_actions.readLocally->isChecked()); });
    connect(&session, &Session::refreshed, this, [this] {
        m_monitor.refresh();
        if (isVisible())
            m_monitor.listAlarms();
    });
    connect(&session, &Session::stateChanged, this, &ClusterWorkspace::followSession);
    followSession();
}

ClusterWorkspace::~ClusterWorkspace()
{
    m_monitor.disconnect(this);
    m_monitor.setActive(false);
    delete m_sheets; // its pages borrow the members of this class
}

void ClusterWorkspace::buildActions(ActionRegistry &registry)
{
    using enum ActionRegistry::Effect;
    using enum MemberChange::Kind;
    const auto add = [&](const QByteArray &verb, const QString &text, ActionRegistry::Effect effect,
                         const std::function<void()> &act) {
        QAction *const action = registry.add(
            this, {.id = "cluster." + verb, .text = text, .group = tr("Members"), .effect = effect});
        connect(action, &QAction::triggered, this, act);
        return action;
    };
    const auto ask = [this](MemberChange::Kind kind) { m_memberTools->ask(kind, selected()); };
    const auto compareHashes = [this] {
        m_sheets->message().showMessage(Severity::Note, tr("Comparing hashes…"));
        m_monitor.compareHashes();
        updateActions();
    };
    const auto readLocally = [this] {
        for (Link *link : m_session.links()) {
            link->setWantsLocalReads(m_actions.readLocally->isChecked());
            link->pulse().beat(); // which updates the status line
        }
    };
    const auto editMetrics = [this] {
        showMember(false);
        board().editMetricsAddresses(m_metricsText);
    };
    const auto exportPng = [this] {
        exportTo(QStringLiteral("cluster.png"), [picture = board().picture()] {
            QBuffer file;
            picture.save(&file, "PNG");
            return file.data();
        });
    };
    const auto addCopy = [&](const QByteArray &verb, const QString &text,
                             QStringList (*partsOf)(const Member &)) {
        return add(verb, text, Local, [this, partsOf] {
            if (!selected())
                return;
            const QString copied = partsOf(selected()->member).join(u',');
            QGuiApplication::clipboard()->setText(copied);
            emit messageRequested(tr("Copied %1").arg(copied));
        });
    };
    m_actions = {
        .add = add("add", tr("Add Mem&ber…"), Writes,
                   [this, ask] { ask(isV3() && state().hasLearners() ? AddLearner : AddVoter); }),
        .moveLeader = add("moveLeader", tr("Move &Leader…"), Writes, [ask] { ask(MoveLeader); }),
        .promote = add("promote", tr("&Promote…"), Writes, [ask] { ask(Promote); }),
        .update = add("update", tr("Up&date Peer URLs…"), Writes, [ask] { ask(Update); }),
        .replace = add("replace", tr("R&eplace Member…"), Writes,
                       [this] { m_memberTools->replaceMember(selected()); }),
        .remove = add("remove", tr("&Remove Member…"), Writes, [ask] { ask(Remove); }),
        .showMember = add("showMember", tr("Show &Member"), Reads, [this] { showMember(true); }),
        .copyId = addCopy("copyId", tr("Copy &ID"),
                          [](const Member &one) { return QStringList{QString::number(one.id, 16)}; }),
        .copyClientUrl = addCopy("copyClientUrl", tr("Copy &Client URL"),
                                 [](const Member &one) { return one.clientUrls; }),
        .copyPeerUrl =
            addCopy("copyPeerUrl", tr("Copy Peer &URL"), [](const Member &one) { return one.peerUrls; }),
        .showBoard = add("showBoard", tr("&Back to All Members"), Local, [this] { showMember(false); }),
        .compareHashes = add("compareHashes", tr("Compare &Hashes"), Reads, compareHashes),
        .findDifferingKeys =
            add("findDifferingKeys", tr("&Find Differing Keys…"), Reads, [this] { showDifferingKeys(); }),
        .recoverQuorum = add("recoverQuorum", tr("Recover from Lost &Quorum…"), Reads,
                             [this] { showQuorumGuide(m_openTabs, m_session, this); }),
        .readLocally = add("readLocally", tr("All&ow Stale Reads"), Reads, readLocally),
        .pause = add("pause", tr("Pa&use Charts"), Local, [this] { refresh(); }),
        .metrics = add("metrics", tr("Set Me&trics URLs…"), Reads, editMetrics),
        .exportCsv = add("exportCsv", tr("Export Charts as &CSV…"), Local,
                         [this] {
                             exportTo(QStringLiteral("cluster.csv"),
                                      std::bind_front(historyAsCsv, state().members));
                         }),
        .exportPng = add("exportPng", tr("Export Charts as P&NG…"), Local, exportPng)};
    QAction *const traffic =
        add("showTraffic", tr("Show Tr&affic"), Local, [this] { showView(View::Traffic); });
    ActionRegistry::offerOnAllPages({traffic, m_actions.add, m_actions.compareHashes,
                                     m_actions.findDifferingKeys, m_actions.recoverQuorum,
                                     m_actions.readLocally, m_actions.metrics, m_actions.exportCsv,
                                     m_actions.exportPng});
    m_actions.readLocally->setCheckable(true);
    m_actions.pause->setCheckable(true);
    m_actions.add->setIcon(glyphIcon(Glyph::Add));
    m_actions.moveLeader->setIcon(glyphIcon(Glyph::Flag));
    m_actions.showBoard->setIcon(glyphIcon(Glyph::Cluster));
}

void ClusterWorkspace::showJob(const Job &job)
{
    if (job.type() == Job::Type::MemberDiff)
        return showDifferingKeys();
    showPage(job.type() == Job::Type::ObjectCheck ? m_objectCheck->page() : m_tools->pageOf(job));
}

void ClusterWorkspace::showItem(const Destination &destination)
{
    using Task = ToCluster::Task;
    const auto *const to = std::get_if<ToCluster>(&destination);
    if (!to)
        return;
    if (to->task == Task::Timeline)
        return showView(View::Timeline);
    QAction *const action = to->task == Task::Compact      ? m_actions.compact
                            : to->task == Task::Defragment ? m_actions.defragment
                            : to->task == Task::Recover    ? m_actions.recover
                                                           : m_actions.recoverQuorum;
    if (!action)
        return;
    updateActions();
    trigger(action);
    if (auto *const sheet = qobject_cast<PlanSheet *>(m_sheets->sheet());
        sheet && action->isEnabled() && to->keepSince > 0)
        sheet->keepSince(to->keepSince);
}

bool ClusterWorkspace::isV3() const
{
    return m_session.firstLink()->api() == Api::V3;
}

// --- showing ---

ClusterBoard &ClusterWorkspace::board()
{
    if (!m_board)
        buildViews();
    return *m_board;
}

void ClusterWorkspace::buildViews()
{
    m_views = new ClusterViews(m_actions);
    m_board = new ClusterBoard(m_session, m_monitor, m_actions);
    HealthPane &pane = m_board->pane();
    pane.addNote(m_objectCheck->newOffer(m_board));
    m_timeline->setRecentEventsPane(pane);
    // Each is added even if something else is in front, so that it has an owner.
    m_views->showView(View::Members, m_board);
    m_sheets->setPage(m_views);
    placeFront();
    connect(m_board, &ClusterBoard::selectionChanged, this, &ClusterWorkspace::updateActions);
    connect(m_board, &ClusterBoard::metricsAddressesEntered, this, &ClusterWorkspace::setMetricsAddresses);
    connect(&pane, &HealthPane::stepChosen, this, &ClusterWorkspace::takeStep);

    // The keyboard focus stays on the switch or the link.
    const auto switchTo = [this](View view) {
        m_view = view;
        placeFront();
        refresh();
    };
    const VerdictBar *const verdict = &m_views->verdict();
    const auto revealPane = [switchTo](bool isOpen) {
        if (isOpen)
            switchTo(View::Members);
    };
    connect(m_views, &ClusterViews::viewChosen, this, switchTo);
    connect(verdict, &VerdictBar::stepChosen, this, &ClusterWorkspace::takeStep);
    connect(verdict, &VerdictBar::problemsRequested, this, [switchTo] { switchTo(View::Members); });
    connect(verdict, &VerdictBar::checksToggled, this, revealPane);
    connect(verdict, &VerdictBar::notesToggled, this, revealPane);
    connect(verdict, &VerdictBar::checksToggled, &pane, &HealthPane::setChecksOpen);
    connect(verdict, &VerdictBar::notesToggled, &pane, &HealthPane::setNotesOpen);
}

void ClusterWorkspace::showMember(bool isShown)
{
    m_opened = isShown ? board().selected() : 0;
    if (m_opened != 0 && !m_page) {
        m_page = new MemberPage(m_monitor, m_actions);
        connect(m_page, &MemberPage::copyRequested, this, &ClusterWorkspace::copy);
    }
    showPage(m_opened != 0 ? m_page : nullptr);
}

QWidget *ClusterWorkspace::contentOf(View view)
{
    ClusterBoard &members = board(); // which builds the frame of all views
    if (view == View::Traffic && !m_traffic)
        m_traffic = new TrafficView(m_session, m_usage, m_views);
    return view == View::Members ? &members : view == View::Traffic ? m_traffic : m_timeline->page();
}

/// Shows m_front, or else m_view. The keyboard focus is left alone.
void ClusterWorkspace::placeFront()
{
    QWidget *const content = contentOf(m_view);
    m_views->showView(m_view, content);
    m_sheets->setPage(m_front ? m_front : m_views);
}

/// Shows `page` in front. Null shows `view`.
void ClusterWorkspace::showFront(QWidget *page, View view)
{
    m_view = view;
    m_front = page;
    if (page != m_page)
        m_opened = 0;
    placeFront();
    if ((page || view != View::Members) && m_sheets->sheet())
        m_sheets->sheet()->putAside();
    refresh();
    focusFirst();
}

void ClusterWorkspace::bringToFront(const QWidget &part)
{
    if (TimelinePage *const page = m_timeline->page(); page->isAncestorOf(&part) && !page->isVisible())
        showView(View::Timeline);
}

QJsonObject ClusterWorkspace::saveState() const
{
    QJsonObject state;
    if (!m_metricsText.isEmpty())
        state[u"metrics"] = m_metricsText;
    if (m_view != View::Members)
        state[u"page"] = QLatin1String(m_view == View::Traffic ? "traffic" : "timeline");
    if (const QJsonObject timeline = m_timeline->page()->saveState(); !timeline.isEmpty())
        state[u"timeline"] = timeline;
    return state;
}

void ClusterWorkspace::restoreState(const QJsonObject &state)
{
    setMetricsAddresses(state[u"metrics"].toString());
    m_timeline->page()->restoreState(state[u"timeline"].toObject());
    const QString page = state[u"page"].toString();
    if (page != u"traffic" && page != u"timeline")
        return;
    // showView() is not used here, because it would take the keyboard focus from the visible workspace.
    m_view = page == u"traffic" ? View::Traffic : View::Timeline;
    m_front = nullptr;
    if (m_views)
        placeFront();
    refresh();
}

const MemberState *ClusterWorkspace::selected() const
{
    return m_board ? state().find(m_board->selected()) : nullptr;
}

void ClusterWorkspace::showEvent(QShowEvent *event)
{
    Workspace::showEvent(event);
    m_monitor.setWatched(true);
    refresh();
}

void ClusterWorkspace::hideEvent(QHideEvent *event)
{
    Workspace::hideEvent(event);
    m_monitor.setWatched(false);
}

void ClusterWorkspace::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        showMember(false);
    else
        Workspace::keyPressEvent(event);
}

void ClusterWorkspace::focusFirst()
{
    QWidget *const page = m_front ? m_front : contentOf(m_view);
    (m_sheets->sheet() ? m_sheets->sheet() : page)->setFocus(Qt::OtherFocusReason);
}

void ClusterWorkspace::showFindings()
{
    if (m_sheets->sheet())
        m_sheets->sheet()->putAside();
    showMember(false);
}

void ClusterWorkspace::followSession()
{
    const bool isOpen = m_session.state() == Session::State::Open;
    m_monitor.setActive(isOpen);
    if (!isOpen)
        setAlert({});
}

void ClusterWorkspace::refresh()
{
    if (m_session.state() == Session::State::Open) {
        Link &link = *m_session.firstLink();
        const LiveFeed &feed = link.keys().feed();
        const bool servesKeys = feed.isPolling() || (feed.state() == LiveFeed::State::Live &&
                                                     link.silence() <= StorePulse::longestSilence);
        const QDateTime now = QDateTime::currentDateTimeUtc();
        setAlert(AlertText::of(state(), now, servesKeys), AlertText::ofForecast(state(), now));
    }
    m_memberTools->identifyNewMembers();
    if (!isVisible())
        return updateActions();
    board().refresh(m_usage ? m_usage->notes() : std::vector<ClusterFinding>());
    board().setWork(m_tools->headline());
    m_timeline->refresh();
    const HealthPane &pane = board().pane();
    m_views->verdict().showHealth(state(), board().health(), pane.problems(), pane.noteCount());
    const auto &rights = m_session.firstLink()->rights().rights();
    m_views->verdict().setRemark(
        rights && !rights->everything ? tr("Changing members requires the root role.") : QString());
    updateActions();
    for (const MemberState &one : state().members) {
        if (!m_awaitedPeer.isEmpty() && one.member.peerUrls.contains(m_awaitedPeer)) {
            m_awaitedPeer.clear();
            board().select(one.member.id);
            return showMember(true);
        }
    }
    if (m_opened == 0)
        return;
    const MemberState *const opened = state().find(m_opened);
    if (!opened)
        return showMember(false);
    const Link &last = *m_session.links().back();
    m_page->showMember(state(), *opened, last.api() == Api::V2 ? last.maintenance() : nullptr,
                       m_memberTools->startCommand(*opened));
}

void ClusterWorkspace::updateActions()
{
    const auto offer = &ActionRegistry::setUnavailableIf;
    const bool isSilent = std::ranges::none_of(state().runningVoters(), &MemberState::answers);
    const std::pair v2{!isV3(), tr("The v2 API cannot do this.")};
    const std::pair nobody{!selected(), tr("Select a member on the Cluster page first.")};
    const std::pair unopened{!m_board, tr("Open the Cluster page first.")};
    const std::pair unlisted{!state().isListed, tr("The member list is unavailable.")};
    m_memberTools->updateActions(selected(), m_board != nullptr);
    offer(m_actions.showBoard, {{!m_front && m_view == View::Members, tr("All members are shown.")}});
    for (QAction *action : {m_actions.showMember, m_actions.copyId, m_actions.copyPeerUrl})
        offer(action, {nobody});
    offer(m_actions.copyClientUrl, {nobody,
                                    {selected() && selected()->member.clientUrls.isEmpty(),
                                     tr("A member has no client URL until it has started.")}});
    offer(m_actions.recoverQuorum, {v2});
    offer(m_actions.compareHashes, {v2,
                                    unopened,
                                    unlisted,
                                    {isSilent, tr("No voting member is reachable.")},
                                    {state().hashes.open > 0, tr("The hashes are being compared.")}});
    offer(m_actions.findDifferingKeys,
          {v2, unopened, unlisted, {state().voterCount() < 2, tr("There is no other voting member.")}});
    for (QAction *action : {m_actions.pause, m_actions.exportCsv, m_actions.exportPng})
        offer(action, {unopened});
    m_tools->updateActions(selected() ? selected()->member.id : 0);
}

// --- acting ---

void ClusterWorkspace::copy(const QString &command)
{
    QGuiApplication::clipboard()->setText(command);
    emit messageRequested(tr("Commands copied"));
}

void ClusterWorkspace::trigger(QAction *action)
{
    if (!action->isEnabled())
        m_sheets->message().showMessage(Severity::Note, ActionRegistry::reasonOf(action));
    action->trigger();
}

void ClusterWorkspace::takeStep(const FindingText &finding)
{
    switch (finding.step) {
    case FindingText::Step::None:
        return;
    case FindingText::Step::Recover:
        return trigger(m_actions.recover);
    case FindingText::Step::ShowAlarms:
        return trigger(m_actions.alarms);
    case FindingText::Step::ShowUsage:
    case FindingText::Step::Compact:
    case FindingText::Step::Watch:
    case FindingText::Step::OpenKey:
        if (const std::optional<Destination> destination = finding.destination())
            emit itemRequested(*destination);
        return;
    case FindingText::Step::SaveSnapshot:
        return trigger(m_actions.snapshot);
    case FindingText::Step::FindDifferingKeys:
        return trigger(m_actions.findDifferingKeys);
    case FindingText::Step::RecoverQuorum:
        return trigger(m_actions.recoverQuorum);
    case FindingText::Step::ShowDowngrade:
        return trigger(m_actions.downgrade);
    case FindingText::Step::Defragment:
        board().select(finding.finding.memberId);
        return trigger(m_actions.defragmentMember);
    case FindingText::Step::ShowMember:
        board().select(finding.finding.memberId);
        return showMember(true);
    case FindingText::Step::ShowPeerUrls:
        return m_sheets->message().showMessage(Severity::Note,
                                               QuorumText::peerUrls(state(), finding.finding.link));
    case FindingText::Step::UpdatePeerUrls:
        board().select(finding.finding.memberId);
        return trigger(m_actions.update);
    case FindingText::Step::AddMember:
        return trigger(m_actions.add);
    case FindingText::Step::MoveLeader:
        return trigger(m_actions.moveLeader);
    case FindingText::Step::ReplaceMember:
        board().select(finding.finding.memberId);
        return trigger(m_actions.replace);
    case FindingText::Step::EditConnection:
        return emit connectionEditRequested();
    case FindingText::Step::SignInThere:
        if (const MemberState *one = state().find(finding.finding.memberId))
            m_monitor.trust(one->endpoint);
        return m_monitor.refresh();
    case FindingText::Step::Connect:
        if (const MemberState *one = state().find(finding.finding.memberId)) {
            for (Link *link : m_session.links())
                link->addEndpoint(one->endpoint);
        }
        return m_session.renewConnections();
    case FindingText::Step::SwitchCluster:
        if (state().replacementId != 0)
            m_session.switchToCluster(state().replacementId);
        return;
    case FindingText::Step::CopySource:
        QGuiApplication::clipboard()->setText(finding.source);
        emit messageRequested(tr("Link copied"));
        return;
    case FindingText::Step::SignIn:
        emit signInRequested();
    }
}

void ClusterWorkspace::setMetricsAddresses(const QString &text)
{
    const std::optional<QList<QUrl>> addresses = parseMetricsUrls(text);
    if (!addresses) {
        m_sheets->message().showMessage(
            Severity::Critical,
            tr("Enter a metrics URL such as http://10.0.0.3:2381, without a user or query."));
        return board().editMetricsAddresses(text);
    }
    m_sheets->message().dismiss();
    m_metricsText = text.simplified();
    m_monitor.setMetricsAddresses(*addresses);
}

void ClusterWorkspace::showDifferingKeys()
{
    if (!m_diff) {
        m_diff = new DiffPage(m_openTabs, m_session, m_actions.showBoard);
        connect(m_diff, &DiffPage::messageRequested, this, &Workspace::messageRequested);
    }
    showPage(m_diff);
}

/// `contents` is called on a worker.
void ClusterWorkspace::exportTo(const QString &suggestedName, const std::function<QByteArray()> &contents)
{
    askForFile(m_openTabs, this, tr("Export Charts"), suggestedName, [this, contents](const QString &path) {
        inBackground(
            this, [path, contents] { return WholeFile(path, WholeFile::Rights::Usual).write(contents()); },
            [this, path](const Result<void> &written) {
                if (written)
                    emit messageRequested(tr("Exported to %1").arg(QDir::toNativeSeparators(path)));
                else
                    m_sheets->message().showMessage(Severity::Critical,
                                                    fileNotWrittenText(path, written.error()));
            });
    });
}

WorkspaceSpec clusterWorkspace()
{
    return {
        .id = "cluster",
        .title = ClusterWorkspace::tr("Cluster"),
        .icon = glyphIcon(Glyph::Cluster),
        .make = [](const TabContext &tab, QWidget *parent) -> Workspace * {
            if (tab.session.snapshot())
                return new SnapshotWorkspace(tab.openTabs, tab.session, tab.observers, tab.actions, parent);
            return new ClusterWorkspace(tab.openTabs, tab.session, tab.observers, tab.actions, parent);
        },
        .whyNot =
            [](Session &session) {
                return session.firstLink()->members() ? QString()
                                                      : ClusterWorkspace::tr("This store is not a cluster.");
            }};
}

} // namespace etcdscope
