// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/common/commandline.h"
#include "app/window/theme.h"
#include "core/profiles/secretstore.h"

#include <QObject>
#include <QPointer>
#include <QUuid>

#include <functional>
#include <memory>

class QSettings;

namespace etcdscope {

class Arrival;
class CacheShelf;
class LinkOpener;
class LinkServer;
class MainWindow;
class PlaygroundLauncher;
class ConnectionFinder;
struct ProfileServices;
class ProgramDialogs;
class Session;
class SessionRestore;
class SessionView;
class FileOpener;
class FileReopener;
class StartList;
struct RememberedTab;
class StartPage;
class TabConnections;
class UserDefinitions;
class WorkKeyring;
struct SessionSettings;

/// Creates all parts of the program and connects them. No other object knows all of them. Create it after the
/// QApplication.
class Application final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Application)

public:
    /// `settings` is borrowed and must outlive this object. `stateFolder` is for files that are kept between
    /// runs, beside the settings; empty = no such files. `workKeychain` is borrowed too, and holds the key
    /// that encrypts the work files; null = as without a keychain.
    Application(CommandLine commandLine, QSettings &settings, const QString &stateFolder = {},
                SecretStore *workKeychain = nullptr);
    ~Application() override;

    /// Shows the window and does what the command line asks for. Call it once.
    void start();
    /// Opens the links that later starts of the program send to this socket; see linkSocketName().
    void listenForLinks(const QString &socketName);
    /// Ends the program's event loop, even if it has not started yet.
    void end(int exitCode);
    [[nodiscard]] MainWindow &window() { return *m_window; }

signals:
    /// Shows the session that the command line asks for. `arrival` reports when the session shows what was
    /// requested.
    void arriving(etcdscope::SessionView &view, etcdscope::Arrival &arrival);

private:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void openEndpoints(const EndpointSet &endpoints, const QList<QUrl> &older);
    void openRemembered(const RememberedTab &tab, Prompting prompting);
    void openUnasked(const Profile &profile);
    void openUnsaved(const Profile &way, const std::optional<QString> &password);
    [[nodiscard]] SessionView *viewOf(const QUuid &id) const;
    SessionView *openByAddress(SessionSettings settings, Prompting prompting = Prompting::Allowed);
    void openNamed(const QString &name);
    void showConnection(const QUuid &id);
    void showConnectionThen(const QUuid &id, const std::function<void(SessionView &)> &then);
    void openAutomatically();
    void openSettings(const SessionSettings &settings, Prompting prompting);
    void showProblem(const QString &text, const QString &details);
    void tellOfConnections(const QString &text, const QString &details);
    void failErrand(const QString &text, const QString &details);
    void tellOfTabs(const QString &details);
    void buildFiles();
    void buildLinks();
    void buildStartList();
    void fillStartPage(StartPage *page);
    void openPlayground();
    void cancelPlayground();
    void playgroundReady(std::unique_ptr<Session> &session);
    void playgroundFailed(const QString &text, const QString &details);
    void snapshotReady(std::unique_ptr<Session> &session);
    SessionView *showFiles(std::unique_ptr<Session> session, SessionView *replaced);
    void fileFailed(const QString &text, const QString &details);
    /// `prompting` is for the first ssh of its tunnel.
    [[nodiscard]] std::unique_ptr<Session> makeSession(SessionSettings settings,
                                                       Prompting prompting = Prompting::Allowed) const;
    /// Shows the session in a new tab, or in place of `replaced`.
    SessionView *showSession(std::unique_ptr<Session> session, SessionView *replaced = nullptr);
    void followView(SessionView *view);
    void replaceSession(SessionView *view, const SessionSettings &settings);
    void applyStorageSettings();
    void takeScreenshot();
    void chooseTheme(ThemeChoice theme);

    const CommandLine m_commandLine;
    QSettings &m_settings;
    const QString m_stateFolder;
    Theme m_theme;
    std::unique_ptr<WorkKeyring> m_workKeys; // may be null
    std::unique_ptr<ProfileServices> m_profiles;
    std::unique_ptr<ConnectionFinder> m_finder;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<ProgramDialogs> m_dialogs;
    std::unique_ptr<TabConnections> m_tabs;
    std::unique_ptr<SessionRestore> m_restore; // null = tabs are neither saved nor restored
    std::unique_ptr<PlaygroundLauncher> m_playground;
    std::unique_ptr<FileOpener> m_files;
    std::unique_ptr<FileReopener> m_reopener;
    std::unique_ptr<LinkOpener> m_links;
    std::unique_ptr<LinkServer> m_linkServer;
    std::unique_ptr<StartList> m_startList;
    QPointer<SessionView> m_playgroundView;
    QString m_loadProblem;          // from loading the connections; still to be shown
    CacheShelf *m_caches = nullptr; // null without a folder for state
    UserDefinitions *m_definitions = nullptr;
    bool m_firstShown = false;
};

} // namespace etcdscope
