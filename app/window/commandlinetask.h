// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

#include <optional>

namespace etcdscope {

class Arrival;
struct CommandLine;
class MainWindow;
struct SessionSettings;
class SessionView;

/// Applies the options of the command line to the first tab, and ends an unattended run (--screenshot or
/// --measure) when its screenshot is taken or something has failed. Owned by the Application.
class CommandLineTask final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CommandLineTask)

public:
    CommandLineTask(const CommandLine &commandLine, MainWindow &window, QObject *parent);

    [[nodiscard]] const CommandLine &commandLine() const { return m_commandLine; }
    /// Copies cluster options such as the API from the command line. Does nothing once a tab has opened.
    void applyClusterOptions(SessionSettings &settings) const;
    /// The page id for the first tab if the command line names a key or page. An empty id = the default.
    [[nodiscard]] std::optional<QByteArray> requestedPage() const;
    /// Call this for every new tab. Only the first tab goes to the requested page and keys.
    void addTab(SessionView &view);

    /// With --screenshot, fails the run if the window is not ready in time.
    void startScreenshotTimeout();
    /// With --screenshot, takes the screenshot after a short delay. Use it if no session is opened.
    void scheduleScreenshot();
    /// Prints the error and ends the run. Does nothing unless the run is unattended.
    void failIfUnattended(const QString &text, const QString &details = {});
    static void printError(const QString &text, const QString &details = {});

signals:
    void startupNavigationBegan(etcdscope::SessionView &view, etcdscope::Arrival &arrival);
    void finished(int exitCode);

private:
    void saveScreenshot();

    const CommandLine &m_commandLine;
    MainWindow &m_window;
    bool m_hasOpenedTab = false;
};

} // namespace etcdscope
