// SPDX-License-Identifier: Apache-2.0
#include "app/window/application.h"

#include "app/connections/profileservices.h"
#include "app/connections/startlist.h"
#include "app/files/fileopener.h"
#include "app/files/filereopener.h"
#include "app/storage/cacheshelf.h"
#include "app/storage/workkeyring.h"
#include "app/storage/workshelf.h"
#include "app/tabs/arrival.h"
#include "app/tabs/closedtabs.h"
#include "app/tabs/linkopener.h"
#include "app/tabs/linksocket.h"
#include "app/tabs/productionoffer.h"
#include "app/tabs/sessionrestore.h"
#include "app/tabs/tabconnections.h"
#include "app/tabs/tabhandover.h"
#include "app/tour/playgroundlauncher.h"
#include "app/verbs/streams.h"
#include "app/window/copydiffcommand.h"
#include "app/window/programdialogs.h"
#include "app/window/recentkeyfinder.h"
#include "app/window/userdefinitions.h"
#include "core/base/filepaths.h"
#include "core/base/ownturn.h"
#include "core/datadir/memberfiles.h"
#include "core/net/etcdlink.h"
#include "core/playground/etcdprogram.h"
#include "core/playground/playgroundfolder.h"
#include "core/profiles/profileimport.h"
#include "core/session/session.h"
#include "ui/access/accessworkspace.h"
#include "ui/changes/changesworkspace.h"
#include "ui/cluster/clusterworkspace.h"
#include "ui/connections/connectattempt.h"
#include "ui/connections/connectionfinder.h"
#include "ui/connections/connectionspage.h"
#include "ui/keys/keysworkspace.h"
#include "ui/leases/leasesworkspace.h"
#include "ui/locks/locksworkspace.h"
#include "ui/text/connections/profiletext.h"
#include "ui/transfer/transferworkspace.h"
#include "ui/usage/usageworkspace.h"
#include "ui/watch/watchworkspace.h"
#include "ui/widgets/palette.h"
#include "ui/window/connectingpage.h"
#include "ui/window/mainwindow.h"
#include "ui/window/restoredpage.h"
#include "ui/window/sessionview.h"
#include "ui/window/startpage.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QFileOpenEvent>
#include <QSettings>
#include <QThreadPool>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <functional>
#include <utility>

namespace etcdscope {

namespace {

constexpr std::chrono::seconds screenshotPatience(30);
constexpr std::chrono::milliseconds startPageTime(300);

void complain(const QString &text)
{
    printText(stderr, QStringLiteral("etcdscope: %1\n").arg(text));
}

} // namespace

Application::Application(CommandLine commandLine, QSettings &settings, const QString &stateFolder,
                         SecretStore *workKeychain)
    : m_commandLine(std::move(commandLine))
    , m_settings(settings)
    , m_stateFolder(stateFolder)
{
    const ThemeChoice theme = m_commandLine.theme.value_or(Theme::remembered(settings));
    m_theme.apply(theme);
    const ProgramSettings chosen = ProgramSettings::read(settings);
    setMonospaceFont(monospaceFont(chosen.fontFamily, chosen.fontSize));
    if (workKeychain && !stateFolder.isEmpty())
        m_workKeys = std::make_unique<WorkKeyring>(*workKeychain, stateFolder);
    m_profiles = std::make_unique<ProfileServices>(settings);
    m_loadProblem = m_profiles->loadProblem();
    m_window = std::make_unique<MainWindow>(
        settings, std::vector{keysWorkspace(), watchWorkspace(), leasesWorkspace(), locksWorkspace(),
                              changesWorkspace(), clusterWorkspace(), usageWorkspace(), accessWorkspace(),
                              transferWorkspace()});
    m_window->setTheme(theme);
    m_dialogs = std::make_unique<ProgramDialogs>(*m_window, settings, stateFolder);
    connect(m_dialogs.get(), &ProgramDialogs::problemFound, this, &Application::showProblem);
    m_definitions = new UserDefinitions(*m_window, m_dialogs->appFolder());
    m_finder = std::make_unique<ConnectionFinder>(m_profiles->store,
                                                  [this](const QUuid &id) { showConnection(id); });
    m_window->addFinder(m_finder.get());
    m_window->addFinder(new RecentKeyFinder(*m_window));
    addCopyDiffCommand(*m_window);
    connect(m_window.get(), &MainWindow::startPageMade, this, &Application::fillStartPage);
    connect(&m_profiles->connections, &Connections::sessionRequested, this,
            [this](const SessionSettings &requested) { openSettings(requested, Prompting::Allowed); });
    connect(&m_profiles->connections, &Connections::problemFound, this, &Application::tellOfConnections);
    m_tabs = std::make_unique<TabConnections>(*m_window, *m_profiles);
    connect(m_tabs.get(), &TabConnections::replacementReady, this, &Application::replaceSession);
    connect(m_dialogs.get(), &ProgramDialogs::settingsChanged, this, &Application::applyStorageSettings);
    connect(&m_profiles->store, &ProfileStore::profileChanged, this, &Application::applyStorageSettings);
    if (m_commandLine.size.isValid())
        m_window->resize(m_commandLine.size);
    connect(m_window.get(), &MainWindow::openRequested, this, &Application::openEndpoints);
    connect(m_window.get(), &MainWindow::newConnectionRequested, this, [this] {
        Profile profile;
        profile.separator = m_dialogs->settings().separator;
        m_profiles->connections.create(profile, m_window.get());
    });
    connect(m_window.get(), &MainWindow::playgroundRequested, this, &Application::openPlayground);
    connect(m_window.get(), &MainWindow::playgroundCancelled, this, &Application::cancelPlayground);
    const QAction *const tour = m_window->actions().add(m_window.get(), {.id = "help.tour",
                                                                         .text = tr("T&our"),
                                                                         .group = MainWindow::tr("Help"),
                                                                         .section = MenuSection::Help});
    connect(tour, &QAction::triggered, this, [this] {
        if (!m_playgroundView)
            m_window->showStartPage(); // it shows the progress of the start
        openPlayground();
        m_playground->openTour();
    });
    connect(m_window.get(), &MainWindow::closing, &m_profiles->connections, &Connections::forgetRemoved);
    connect(m_window.get(), &MainWindow::themeChosen, this, &Application::chooseTheme);
    if (!m_stateFolder.isEmpty())
        m_caches = new CacheShelf(m_stateFolder, m_profiles->store, this);
    buildFiles();
    buildLinks();
    buildStartList();
    if (!m_stateFolder.isEmpty() && !(m_commandLine.opensSession() && m_commandLine.runsAnErrand())) {
        m_restore = std::make_unique<SessionRestore>(
            *m_window, QDir(m_stateFolder).filePath(QStringLiteral("tabs.json")));
        m_restore->heedConsentIn(m_profiles->store);
        connect(m_restore.get(), &SessionRestore::openRequested, this, &Application::openRemembered);
        connect(m_restore.get(), &SessionRestore::failed, this, &Application::tellOfTabs);
        new ClosedTabs(*m_window, *m_restore);
    }
}

void Application::buildFiles()
{
    m_files = std::make_unique<FileOpener>(*m_window, m_profiles->connections);
    connect(m_files.get(), &FileOpener::ready, this, &Application::snapshotReady);
    connect(m_files.get(), &FileOpener::failed, this, &Application::fileFailed);
    m_reopener = std::make_unique<FileReopener>(*m_window, std::bind_front(&Application::showFiles, this));
    if (!m_commandLine.screenshot.isEmpty())
        connect(m_files.get(), &FileOpener::offered, this,
                [this] { QTimer::singleShot(startPageTime, this, &Application::takeScreenshot); });
}

void Application::buildLinks()
{
    const auto open = [this](SessionSettings settings) {
        settings.separator = m_dialogs->settings().separator;
        return openByAddress(std::move(settings));
    };
    m_links = std::make_unique<LinkOpener>(
        *m_window, *m_profiles,
        LinkOpener::Tabs{.showSaved = std::bind_front(&Application::showConnectionThen, this),
                         .openByAddress = open});
}

void Application::listenForLinks(const QString &socketName)
{
    m_linkServer = std::make_unique<LinkServer>(socketName);
    connect(m_linkServer.get(), &LinkServer::linkReceived, this, [this](const QString &link) {
        m_window->setWindowState(m_window->windowState() & ~Qt::WindowMinimized);
        m_window->raise();
        m_window->activateWindow();
        m_links->ask(link);
    });
}

void Application::buildStartList()
{
    m_startList =
        std::make_unique<StartList>(m_profiles->connections, m_settings, m_stateFolder, m_workKeys.get());
    connect(m_tabs.get(), &TabConnections::addressSaved, m_startList.get(),
            [this](SessionView *view) { m_startList->forgetAddress(view->session()); });
    StartList *const list = m_startList.get();
    connect(m_files.get(), &FileOpener::opened, list,
            [this, list](const QString &path, const RecognisedFile &file) {
                // The files of the playground end with it.
                const QString playground = m_playground ? m_playground->playground().folder() : QString();
                if (playground.isEmpty() || !isPathInside(QFileInfo(path).path(), playground))
                    list->rememberFile(path, file);
            });
    connect(list, &StartList::fileRequested, m_files.get(), &FileOpener::open);
    connect(list, &StartList::connectionRequested, this, &Application::showConnection);
    connect(list, &StartList::addressRequested, this, [this](const Profile &way) { openUnsaved(way, {}); });
    connect(list, &StartList::viewRequested, m_window.get(), &MainWindow::bringToFront);
}

Application::~Application()
{
    m_linkServer.reset(); // closing can take a while, and a link should not wait for it
    m_startList.reset();
    m_reopener.reset();
    m_files.reset();
    m_restore.reset();
    m_tabs.reset();
    m_dialogs.reset();
    m_window.reset(); // with its sessions, before the playground they use
}

/// macOS passes files and links as events, not as arguments.
bool Application::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::FileOpen || watched != qApp)
        return false;
    const auto *const opening = static_cast<QFileOpenEvent *>(event);
    const QUrl url = opening->url();
    if (EtcdLink::isLink(opening->file())) // with several endpoints it is no URL, so it comes as a file name
        m_links->ask(opening->file());
    else if (url.isLocalFile())
        m_files->open(url.toLocalFile());
    else
        m_links->ask(url.toString(QUrl::FullyEncoded));
    return true;
}

void Application::start()
{
    qApp->installEventFilter(this);
    QThreadPool::globalInstance()->start([] { PlaygroundFolder::removeStale(); }); // left by a crash
    if (!m_commandLine.screenshot.isEmpty()) {
        QTimer::singleShot(screenshotPatience + std::chrono::seconds(m_commandLine.screenshotDelay), this,
                           [this] {
                               complain(tr("No screenshot: the window was not ready within 30 seconds."));
                               end(1);
                           });
    }
    if (m_restore && m_commandLine.opensSession())
        m_restore->startAside();
    if (!m_commandLine.snapshot.isEmpty() || !m_commandLine.file.isEmpty()) {
        // The worker reads while the window comes up.
        if (m_commandLine.file.isEmpty())
            m_files->openSnapshot(m_commandLine.snapshot);
        else
            m_files->openAll(QStringList{m_commandLine.file} + m_commandLine.moreFiles);
        return m_window->show();
    }
    m_window->show();
    if (m_commandLine.playground) {
        m_window->showStartPage();
        openPlayground();
    } else if (!m_commandLine.endpoints.isEmpty()) {
        openEndpoints(m_commandLine.endpoints, m_commandLine.olderEndpoints);
    } else if (!m_commandLine.profile.isEmpty()) {
        m_window->showStartPage();
        openNamed(m_commandLine.profile);
    } else {
        if (!m_restore || !m_restore->start())
            m_window->showStartPage();
        openAutomatically();
        if (!m_commandLine.link.isEmpty())
            m_links->ask(m_commandLine.link);
        if (!m_commandLine.screenshot.isEmpty())
            QTimer::singleShot(startPageTime, this, &Application::takeScreenshot);
    }
}

void Application::openEndpoints(const EndpointSet &endpoints, const QList<QUrl> &older)
{
    SessionSettings settings;
    settings.endpoints = endpoints;
    settings.olderEndpoints = older;
    settings.separator = m_dialogs->settings().separator;
    if (!m_firstShown) { // what the command line says is about the cluster that it names
        settings.api = m_commandLine.api;
        settings.basePath = m_commandLine.basePath;
        settings.versionPrefix = m_commandLine.versionPrefix;
        settings.prefixes = m_commandLine.prefixes;
        settings.transport = m_commandLine.transport;
        settings.loadMode = m_commandLine.loadMode;
    }
    m_startList->rememberAddress(openByAddress(std::move(settings))->session());
}

void Application::openUnsaved(const Profile &way, const std::optional<QString> &password)
{
    ProfileSecrets known;
    (way.usesToken ? known.token : known.password) = password;
    m_profiles->connections.prepareUnsaved(way, known, m_window.get(), [this](SessionSettings settings) {
        settings.separator = m_dialogs->settings().separator;
        m_startList->rememberAddress(openByAddress(std::move(settings))->session());
    });
}

SessionView *Application::openByAddress(SessionSettings settings, Prompting prompting)
{
    const auto production = m_profiles->productionAt(settings);
    SessionView *view = showSession(makeSession(std::move(settings), prompting));
    m_startList->follow(*view);
    if (production)
        view->showInformation(tr("This address belongs to the production connection “%1”. This session is "
                                 "treated as production, too.")
                                  .arg(profileTitle(*production)));
    return view;
}

/// The one place where a tab of an earlier run becomes a session: what has a profile is opened by it where
/// there are profiles, everything else by its address.
void Application::openRemembered(const RememberedTab &tab, Prompting prompting)
{
    if (const auto profile = m_profiles->store.profile(tab.profile)) {
        if (prompting == Prompting::Allowed)
            m_profiles->connections.open(tab.profile, m_window.get());
        else
            openUnasked(*profile);
        return;
    }
    if (auto settings = tab.settings())
        openByAddress(std::move(*settings), prompting);
    else
        m_window->showStartPage()->showProblem(
            tr("%1 could not be reopened because its saved address is damaged. Enter the address again.",
               "a tab of an earlier run")
                .arg(tab.title()),
            settings.error().detail);
}

void Application::openUnasked(const Profile &profile)
{
    m_profiles->connections.prepareUnasked(
        profile, [this](const SessionSettings &settings) { openSettings(settings, Prompting::Never); },
        [this, id = profile.id] {
            if (m_restore)
                m_restore->waitForUser(id);
        });
}

void Application::showConnectionThen(const QUuid &id, const std::function<void(SessionView &)> &then)
{
    const auto arrive = [this, id, then] {
        if (SessionView *const view = viewOf(id))
            then(*view);
    };
    if (viewOf(id)) {
        showConnection(id);
        arrive();
    } else if (RestoredPage *const page = m_restore ? m_restore->pageOf(id) : nullptr) {
        connect(page, &QObject::destroyed, this, arrive, Qt::QueuedConnection); // its session replaces it
        showConnection(id);
    } else {
        m_profiles->connections.prepare(id, {}, m_window.get(),
                                        [this, arrive](const SessionSettings &settings) {
                                            openSettings(settings, Prompting::Allowed);
                                            arrive();
                                        });
    }
}

void Application::openNamed(const QString &name)
{
    const QUuid id = m_profiles->named(name);
    if (!id.isNull()) {
        m_profiles->connections.open(id, m_window.get());
        return;
    }
    const QString text = m_commandLine.runsAnErrand()
                             ? tr("--screenshot and --measure do not read saved connections. Use --endpoint.")
                             : tr("There is no connection named %1.").arg(name);
    m_window->showStartPage()->showProblem(text);
    failErrand(text, {});
}

SessionView *Application::viewOf(const QUuid &id) const
{
    const auto views = m_window->sessions();
    const auto open = std::ranges::find_if(
        views, [&id](SessionView *view) { return view->session().settings().profile == id; });
    return open == views.end() ? nullptr : *open;
}

/// In the tab where it is open, or else in a new one.
void Application::showConnection(const QUuid &id)
{
    if (SessionView *const open = viewOf(id))
        m_window->bringToFront(open);
    else if (RestoredPage *page = m_restore ? m_restore->pageOf(id) : nullptr)
        m_window->showTab(int(m_window->tabs().indexOf(page)));
    else
        m_profiles->connections.open(id, m_window.get());
}

void Application::openAutomatically()
{
    const auto opened = m_profiles->opened();
    for (const QUuid &id : opened) {
        const auto profile = m_profiles->store.profile(id);
        if (profile && !m_restore)
            openUnasked(*profile);
        else if (profile && !m_restore->request(id))
            m_restore->requestInFront(*profile);
    }
}

/// A tab of the same connection that could not be opened is not left beside the one that may.
void Application::openSettings(const SessionSettings &settings, Prompting prompting)
{
    const bool isAwaited = m_restore && m_restore->pageFor(settings);
    const auto views = m_window->sessions();
    const auto failing = std::ranges::find_if(views, [&](SessionView *view) {
        const Session &session = view->session();
        return (!session.firstLink() || view->connecting().attempt().isLockedOut()) &&
               !settings.profile.isNull() && session.settings().profile == settings.profile;
    });
    SessionView *const replaced = isAwaited || failing == views.end() ? nullptr : *failing;
    SessionView *view = showSession(makeSession(settings, prompting), replaced);
    m_startList->follow(*view);
    if (replaced)
        m_window->bringToFront(view);
}

void Application::replaceSession(SessionView *view, const SessionSettings &settings)
{
    if (TabHandover::isNeeded(*view)) {
        std::unique_ptr<Session> session = makeSession(settings);
        if (m_caches)
            m_caches->copyTimeline(view->session().settings(), session->settings());
        SessionView *const next = showSession(std::move(session));
        m_startList->follow(*next);
        new TabHandover(*m_window, *view, *next);
        return;
    }
    m_window->confirmLoss({view}, [this, view = QPointer<SessionView>(view), settings] {
        if (!view)
            return;
        const QJsonObject states = view->workspaceStates(); // with the watches
        SessionView *const again = showSession(makeSession(settings), view);
        again->restoreWorkspaces(states);
        if (settings.profile.isNull())
            m_startList->rememberAddress(again->session());
        m_startList->follow(*again);
    });
}

/// Turning local storage off reaches the open tabs. Turning it on takes effect when a tab is opened again.
void Application::applyStorageSettings()
{
    const bool isAllowed = m_dialogs->settings().keepWork;
    if (m_restore && !isAllowed)
        m_restore->forgetWorkspaces();
    for (SessionView *const view : m_window->sessions()) {
        Session &session = view->session();
        const SessionSettings &settings = session.settings();
        const auto profile = settings.profile.isNull() ? m_profiles->productionAt(settings)
                                                       : m_profiles->store.profile(settings.profile);
        if (!isAllowed || (profile && !profile->keepWork)) {
            session.setKeepsHistory(isAllowed && profile->keepHistory);
            session.stopKeepingWork();
        } else if (profile && settings.keepSecrets && !profile->keepSecrets) {
            for (Link *const link : session.links()) // Open Again, which the tab offers, saves the rest
                link->keys().stopKeepingWork();
        }
    }
}

void Application::showProblem(const QString &text, const QString &details)
{
    if (SessionView *view = m_window->currentSession())
        view->showProblem(text, details);
    else
        m_window->showStartPage()->showProblem(text, details);
}

/// The page of connections says it itself where there is one; from elsewhere nobody would see that.
void Application::tellOfConnections(const QString &text, const QString &details)
{
    if (!m_window->currentSession() && m_window->startPage())
        m_window->showStartPage();
    else
        showProblem(text, details);
}

/// Also from a window that has closed, where nobody would see it.
void Application::tellOfTabs(const QString &details)
{
    const QString text = tr("The open tabs could not be saved or restored.");
    if (m_window->isVisible())
        showProblem(text, details);
    else
        complain(tr("%1 %2").arg(text, details));
}

void Application::fillStartPage(StartPage *page)
{
    auto *connections =
        new ConnectionsPage(m_window->openTabs(), m_profiles->connections, m_window->actions(), page);
    const auto takeSettings = [this, connections] {
        connections->setDefaultSeparator(m_dialogs->settings().separator);
    };
    connect(m_dialogs.get(), &ProgramDialogs::settingsChanged, connections, takeSettings);
    takeSettings();
    m_startList->fill(*connections);
    page->setConnections(connections);
    connect(page, &StartPage::linkRequested, m_links.get(), &LinkOpener::ask);
    connect(page, &StartPage::commandRequested, this, [this](const ProfileImport &read) {
        Connections::askAboutSudo(read, m_window.get(), [this, password = read.password](const Profile &way) {
            openUnsaved(way, password);
        });
    });
    // Said once; it stays until it is closed.
    const QString problem = std::exchange(m_loadProblem, QString());
    if (!problem.isEmpty())
        page->showProblem(problem);
}

void Application::openPlayground()
{
    if (m_playgroundView) {
        m_window->bringToFront(m_playgroundView);
        return;
    }
    if (m_playground && m_playground->isStarting())
        return;
    m_playground = std::make_unique<PlaygroundLauncher>();
    connect(m_playground.get(), &PlaygroundLauncher::ready, this, &Application::playgroundReady);
    connect(m_playground.get(), &PlaygroundLauncher::failed, this, &Application::playgroundFailed);
    if (StartPage *page = m_window->startPage())
        page->setPlaygroundStarting(true);
    // A script that asks for the playground gets a cluster or an error.
    if (findEtcd().isEmpty() && !m_commandLine.runsAnErrand())
        m_playground->startFromSnapshot();
    else
        m_playground->start();
}

void Application::cancelPlayground()
{
    if (m_playground)
        m_playground->cancel();
    if (StartPage *page = m_window->startPage())
        page->setPlaygroundStarting(false);
}

void Application::playgroundReady(std::unique_ptr<Session> &session)
{
    m_playgroundView = showSession(std::move(session));
    if (m_restore)
        m_restore->leaveOut(m_playgroundView); // its cluster ends with this program
    m_playground->prepareTab(*m_window, *m_playgroundView);
    if (!m_commandLine.key)
        m_playground->welcome();
}

void Application::playgroundFailed(const QString &text, const QString &details)
{
    if (m_playgroundView) {
        m_playgroundView->showProblem(text, details);
        return;
    }
    StartPage *page = m_window->showStartPage();
    page->setPlaygroundStarting(false);
    page->showProblem(text, details);
    failErrand(text, details);
}

void Application::snapshotReady(std::unique_ptr<Session> &session)
{
    const bool isDirected = !m_firstShown && (m_commandLine.key || !m_commandLine.workspace.isEmpty());
    const std::shared_ptr<const MemberFiles> member = memberFilesOf(session->snapshot());
    const QByteArray page = isDirected                          ? m_commandLine.workspace
                            : member && !member->faults.empty() ? QByteArray("cluster")
                                                                : QByteArray();
    m_definitions->follow(*session);
    SessionView *const view = m_window->makeView(std::move(session));
    // The other page is only made ahead. It is shown once the session is open, because it may start work
    // then.
    const auto showTab = [this, view, page, isDirected] {
        followView(m_window->addView(view));
        if (!isDirected && view->showWorkspace(page))
            view->focusFirst();
        if (m_restore)
            m_restore->leaveOut(view);
    };
    inOwnTurn(view, [view, page] { view->showWorkspace(page); });
    inOwnTurn(view, [view] { view->showWorkspace("keys"); });
    inOwnTurn(view, showTab);
}

SessionView *Application::showFiles(std::unique_ptr<Session> session, SessionView *replaced)
{
    SessionView *const view = showSession(std::move(session), replaced);
    if (m_restore)
        m_restore->leaveOut(view); // nothing in a snapshot is kept, not even the names of its keys
    return view;
}

void Application::fileFailed(const QString &text, const QString &details)
{
    showProblem(text, details);
    failErrand(text, details);
}

/// Ends a program that nobody is looking at. Does nothing to another.
void Application::failErrand(const QString &text, const QString &details)
{
    if (m_commandLine.runsAnErrand()) {
        complain(details.isEmpty() ? text : tr("%1 %2").arg(text, details));
        end(1);
    }
}

std::unique_ptr<Session> Application::makeSession(SessionSettings settings, Prompting prompting) const
{
    if (settings.profile.isNull())
        m_profiles->heedProduction(settings);
    settings.keepWork = settings.keepWork && m_dialogs->settings().keepWork;
    settings.keepHistory = settings.keepHistory && m_dialogs->settings().keepWork;
    auto session = std::make_unique<Session>(std::move(settings));
    if (session->tunnel() && !m_commandLine.runsAnErrand()) {
        const auto isInFront = [window = m_window.get(), own = session.get()] {
            return window->currentSession() && &window->currentSession()->session() == own;
        };
        session->setSshAnswerer(
            m_profiles->connections.sshAnswerer(session->settings(), m_window.get(), prompting, isInFront));
    }
    return session;
}

SessionView *Application::showSession(std::unique_ptr<Session> session, SessionView *replaced)
{
    const bool isKept = !m_stateFolder.isEmpty() && !session->snapshot() && !session->settings().isTemporary;
    // The cache reads its file while the view is made.
    const IndexCache *const cache = isKept ? m_caches->provide(*session) : nullptr;
    m_definitions->follow(*session);
    RestoredPage *const page = m_restore ? m_restore->pageFor(session->settings()) : nullptr;
    SessionView *view = replaced ? m_window->replaceSession(replaced, std::move(session))
                                 : m_window->addSession(std::move(session), page);
    if (cache)
        m_caches->equip(*view, *cache);
    if (isKept)
        m_caches->keepVisits(*view);
    if (m_restore)
        m_restore->sessionShown(*view);
    if (isKept)
        new WorkShelf(*view, QDir(m_stateFolder).filePath(QStringLiteral("work")), m_workKeys.get());
    followView(view);
    return view;
}

void Application::followView(SessionView *view)
{
    m_tabs->follow(view);
    connect(new ProductionOffer(*view, m_settings), &ProductionOffer::accepted, m_tabs.get(),
            [this, view] { m_tabs->treatAsProduction(view); });
    connect(view, &SessionView::snapshotRequested, m_files.get(), &FileOpener::openSnapshot);
    if (!m_firstShown && m_commandLine.opensSession()) {
        view->session().setQuorumReads(m_commandLine.quorumReads);
        auto *arrival = new Arrival(*view, m_commandLine);
        emit arriving(*view, *arrival);
        if (!m_commandLine.screenshot.isEmpty())
            connect(arrival, &Arrival::arrived, this, [this] {
                QTimer::singleShot(std::chrono::seconds(m_commandLine.screenshotDelay), this,
                                   &Application::takeScreenshot);
            });
        if (!m_commandLine.workspace.isEmpty() && !view->showWorkspace(m_commandLine.workspace))
            complain(tr("There is no page “%1”.").arg(QString::fromUtf8(m_commandLine.workspace)));
    }
    m_firstShown = true;
}

void Application::takeScreenshot()
{
    if (!m_window->grab().save(m_commandLine.screenshot)) {
        complain(tr("No screenshot: %1 cannot be written.").arg(m_commandLine.screenshot));
        end(1);
        return;
    }
    end(0);
}

void Application::chooseTheme(ThemeChoice theme)
{
    m_theme.apply(theme);
    Theme::remember(theme, m_settings);
}

void Application::end(int exitCode)
{
    QMetaObject::invokeMethod(
        this, [exitCode] { QCoreApplication::exit(exitCode); }, Qt::QueuedConnection);
}

} // namespace etcdscope
