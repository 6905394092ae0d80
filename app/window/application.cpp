// SPDX-License-Identifier: Apache-2.0
#include "app/window/application.h"

#include "app/connections/profileservices.h"
#include "app/connections/startlist.h"
#include "app/files/fileopener.h"
#include "app/files/filereopener.h"
#include "app/storage/cacheshelf.h"
#include "app/storage/workcleanup.h"
#include "app/storage/workkeyring.h"
#include "app/tabs/closedtabs.h"
#include "app/tabs/linkopener.h"
#include "app/tabs/linksocket.h"
#include "app/tabs/playgroundopener.h"
#include "app/tabs/productionoffer.h"
#include "app/tabs/sessionrestore.h"
#include "app/tabs/tabconnections.h"
#include "app/tabs/tabopener.h"
#include "app/window/commandlinetask.h"
#include "app/window/copydiffcommand.h"
#include "app/window/programdialogs.h"
#include "app/window/recentkeyfinder.h"
#include "app/window/userdefinitions.h"
#include "core/client/net/endpoints/etcdlink.h"
#include "core/connections/profiles/profileimport.h"
#include "core/connections/session/session.h"
#include "core/playground/playgroundfolder.h"
#include "ui/analysis/usage/usageworkspace.h"
#include "ui/cluster/access/accessworkspace.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/connections/connectionfinder.h"
#include "ui/connections/connectionspage.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/coordination/locks/locksworkspace.h"
#include "ui/edit/changes/changesworkspace.h"
#include "ui/edit/values/exittext.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/transfer/transferworkspace.h"
#include "ui/watch/watchworkspace.h"
#include "ui/widgets/style/palette.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/sessionview.h"
#include "ui/window/frame/startpage.h"

#include <QClipboard>
#include <QCoreApplication>
#include <QDir>
#include <QFileOpenEvent>
#include <QSettings>
#include <QThreadPool>

#include <functional>
#include <utility>

namespace etcdscope {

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
    auto *const definitions = new UserDefinitions(*m_window, m_dialogs->appFolder());
    m_finder = std::make_unique<ConnectionFinder>(m_profiles->store,
                                                  [this](const QUuid &id) { m_opener->showConnection(id); });
    m_window->addFinder(m_finder.get());
    m_window->addFinder(new RecentKeyFinder(*m_window));
    addCopyDiffCommand(*m_window);
    connect(QGuiApplication::clipboard(), &QClipboard::dataChanged, this, &markCopiedSecret);
    connect(m_window.get(), &MainWindow::startPageMade, this, &Application::fillStartPage);
    connect(&m_profiles->connections, &Connections::problemFound, this, &Application::tellOfConnections);
    m_tabs = std::make_unique<TabConnections>(*m_window, *m_profiles);
    connect(m_dialogs.get(), &ProgramDialogs::settingsChanged, this, &Application::applyStorageSettings);
    connect(&m_profiles->store, &ProfileStore::profileChanged, this, &Application::applyStorageSettings);
    if (m_commandLine.size.isValid())
        m_window->resize(m_commandLine.size);
    connect(m_window.get(), &MainWindow::newConnectionRequested, this, [this] {
        Profile profile;
        profile.separator = m_dialogs->settings().separator;
        m_profiles->connections.create(profile, m_window.get());
    });
    connect(m_window.get(), &MainWindow::closing, &m_profiles->connections,
            [&removal = m_profiles->connections.removal()] { removal.forgetRemoved(); });
    connect(m_window.get(), &MainWindow::themeChosen, this, &Application::chooseTheme);
    m_task = new CommandLineTask(m_commandLine, *m_window, this);
    connect(m_task, &CommandLineTask::startupNavigationBegan, this, &Application::arriving);
    connect(m_task, &CommandLineTask::finished, this, &Application::end);
    buildOpeners(*definitions);
    buildFiles();
    connectStartList();
    if (!m_stateFolder.isEmpty() && !(m_commandLine.opensSession() && m_commandLine.runsAnErrand())) {
        m_restore = std::make_unique<SessionRestore>(
            *m_window, QDir(m_stateFolder).filePath(QStringLiteral("tabs.json")));
        m_restore->heedConsentIn(m_profiles->store);
        m_opener->setRestore(*m_restore);
        connect(m_restore.get(), &SessionRestore::failed, this, &Application::tellOfTabs);
        new ClosedTabs(*m_window, *m_restore);
    }
}

void Application::buildOpeners(UserDefinitions &definitions)
{
    auto *const caches =
        m_stateFolder.isEmpty() ? nullptr : new CacheShelf(m_stateFolder, m_profiles->store, this);
    m_startList =
        std::make_unique<StartList>(m_profiles->connections, m_settings, m_stateFolder, m_workKeys.get());
    m_opener = new TabOpener({.window = *m_window,
                              .profiles = *m_profiles,
                              .settings = m_dialogs->settings(),
                              .task = *m_task,
                              .definitions = definitions,
                              .startList = *m_startList,
                              .stateFolder = m_stateFolder,
                              .caches = caches,
                              .workKeys = m_workKeys.get()},
                             this);
    connect(m_opener, &TabOpener::tabOpened, this, &Application::connectTab);
    connect(m_tabs.get(), &TabConnections::replacementReady, m_opener, &TabOpener::replaceSession);
    connect(m_window.get(), &MainWindow::openRequested, m_opener,
            [this](const EndpointSet &endpoints, const QList<QUrl> &older) {
                if (!m_startList->showTab(shelfName(SessionSettings{{}, endpoints}), QString()))
                    m_opener->openEndpoints(endpoints, older);
            });
    m_playground = std::make_unique<PlaygroundOpener>(*m_window, *m_opener, *m_task);
    m_links = std::make_unique<LinkOpener>(*m_window, *m_profiles, *m_opener);
}

void Application::buildFiles()
{
    m_files = std::make_unique<FileOpener>(*m_window, m_profiles->connections);
    connect(m_files.get(), &FileOpener::snapshotSessionCreated, m_opener, &TabOpener::showSnapshot);
    connect(m_files.get(), &FileOpener::failed, this, &Application::showProblem);
    connect(m_files.get(), &FileOpener::failed, m_task, &CommandLineTask::failIfUnattended);
    connect(m_files.get(), &FileOpener::fileShownWithoutSession, m_task,
            &CommandLineTask::scheduleScreenshot);
    // Nothing in a snapshot is kept, not even the names of its keys.
    m_reopener =
        std::make_unique<FileReopener>(*m_window, std::bind_front(&TabOpener::showTemporary, m_opener));
}

void Application::listenForLinks(const QString &socketName)
{
    m_linkServer = std::make_unique<LinkServer>(socketName);
    connect(m_linkServer.get(), &LinkServer::linkReceived, this,
            [this](const QString &link, const QByteArray &token) {
                if (!token.isEmpty()) // Qt takes it from there
                    qputenv("XDG_ACTIVATION_TOKEN", token);
                m_window->setWindowState(m_window->windowState() & ~Qt::WindowMinimized);
                m_window->raise();
                m_window->activateWindow();
                // It is valid once, and not for programs that this one starts.
                qunsetenv("XDG_ACTIVATION_TOKEN");
                m_links->confirmAndOpen(link);
            });
}

void Application::connectStartList()
{
    connect(m_tabs.get(), &TabConnections::addressSaved, m_startList.get(),
            [this](SessionView *view) { m_startList->forgetAddress(view->session()); });
    StartList *const list = m_startList.get();
    connect(m_files.get(), &FileOpener::opened, list,
            [this, list](const QString &path, const RecognisedFile &file) {
                if (!m_playground->ownsFile(path))
                    list->rememberFile(path, file);
            });
    connect(list, &StartList::openFileRequested, m_files.get(), &FileOpener::open);
    connect(list, &StartList::openConnectionRequested, m_opener, &TabOpener::showConnection);
    connect(list, &StartList::openAddressRequested, this,
            [this](const Profile &way) { m_opener->openUnsaved(way, {}); });
    connect(list, &StartList::showTabRequested, m_window.get(), &MainWindow::bringToFront);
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
    if (!m_stateFolder.isEmpty())
        cleanUpAfterCrashes(QDir(m_stateFolder).filePath(QStringLiteral("work")), m_profiles->store);
}

/// macOS passes files and links as events, not as arguments.
bool Application::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::FileOpen || watched != qApp)
        return false;
    const auto *const opening = static_cast<QFileOpenEvent *>(event);
    const QUrl url = opening->url();
    if (EtcdLink::isLink(opening->file())) // with several endpoints it is no URL, so it comes as a file name
        m_links->confirmAndOpen(opening->file());
    else if (url.isLocalFile())
        m_files->open(url.toLocalFile());
    else
        m_links->confirmAndOpen(url.toString(QUrl::FullyEncoded));
    return true;
}

void Application::start()
{
    qApp->installEventFilter(this);
    QThreadPool::globalInstance()->start([] { PlaygroundFolder::removeStale(); }); // left by a crash
    m_task->startScreenshotTimeout();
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
        m_playground->open();
    } else if (!m_commandLine.endpoints.isEmpty()) {
        m_opener->openEndpoints(m_commandLine.endpoints, m_commandLine.olderEndpoints);
    } else if (!m_commandLine.profile.isEmpty()) {
        m_window->showStartPage();
        openNamed(m_commandLine.profile);
    } else {
        if (!m_restore || !m_restore->start())
            m_window->showStartPage();
        m_opener->openStartupConnections();
        if (!m_commandLine.link.isEmpty())
            m_links->confirmAndOpen(m_commandLine.link);
        m_task->scheduleScreenshot();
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
    m_task->failIfUnattended(text);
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
        CommandLineTask::printError(text, details);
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
    m_startList->attachPage(*connections);
    page->setConnections(connections);
    connect(page, &StartPage::linkRequested, m_links.get(), &LinkOpener::confirmAndOpen);
    connect(page, &StartPage::commandRequested, this, [this](const ProfileImport &read) {
        Connections::askAboutSudo(read, m_window.get(), [this, password = read.password](const Profile &way) {
            m_opener->openUnsaved(way, password);
        });
    });
    // Said once; it stays until it is closed.
    const QString problem = std::exchange(m_loadProblem, QString());
    if (!problem.isEmpty())
        page->showProblem(problem);
}

void Application::connectTab(SessionView &view)
{
    m_tabs->follow(&view);
    connect(new ProductionOffer(view, m_settings), &ProductionOffer::markAsProductionRequested, m_tabs.get(),
            [this, &view] { m_tabs->treatAsProduction(&view); });
    connect(&view, &SessionView::snapshotRequested, m_files.get(), &FileOpener::openSnapshot);
    m_task->addTab(view);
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
