// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/commandline.h"
#include "app/window/theme.h"
#include "core/connections/profiles/secretstore.h"

#include <QObject>

#include <memory>

class QSettings;

namespace etcdscope {

class Arrival;
class CommandLineTask;
class LinkOpener;
class LinkServer;
class MainWindow;
class PlaygroundOpener;
class ConnectionFinder;
struct ProfileServices;
class ProgramDialogs;
class SessionRestore;
class SessionView;
class FileOpener;
class FileReopener;
class StartList;
class StartPage;
class TabConnections;
class TabOpener;
class UserDefinitions;
class WorkKeyring;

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
    void buildOpeners(UserDefinitions &definitions);
    void buildFiles();
    void connectStartList();
    void connectTab(SessionView &view);
    void fillStartPage(StartPage *page);
    void openNamed(const QString &name);
    void showProblem(const QString &text, const QString &details);
    void tellOfConnections(const QString &text, const QString &details);
    void tellOfTabs(const QString &details);
    void applyStorageSettings();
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
    std::unique_ptr<PlaygroundOpener> m_playground;
    std::unique_ptr<FileOpener> m_files;
    std::unique_ptr<FileReopener> m_reopener;
    std::unique_ptr<LinkOpener> m_links;
    std::unique_ptr<LinkServer> m_linkServer;
    std::unique_ptr<StartList> m_startList;
    QString m_loadProblem; // from loading the connections; still to be shown
    CommandLineTask *m_task = nullptr;
    TabOpener *m_opener = nullptr;
};

} // namespace etcdscope
