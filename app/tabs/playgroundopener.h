// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QPointer>

#include <memory>

namespace etcdscope {

class CommandLineTask;
class MainWindow;
class PlaygroundLauncher;
class Session;
class SessionView;
class TabOpener;

/// Opens the playground, at most one at a time. Owned by the Application. Destroy it after the window,
/// because the playground's session uses the cluster until it closes.
class PlaygroundOpener final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PlaygroundOpener)

public:
    PlaygroundOpener(MainWindow &window, TabOpener &tabs, CommandLineTask &task);
    ~PlaygroundOpener() override;

    void open();
    /// Whether the file belongs to the playground, and is deleted with it.
    [[nodiscard]] bool ownsFile(const QString &path) const;

private:
    void cancel();
    void showSession(std::unique_ptr<Session> &session);
    void showFailure(const QString &text, const QString &details);

    MainWindow &m_window;
    TabOpener &m_tabs;
    CommandLineTask &m_task;
    std::unique_ptr<PlaygroundLauncher> m_launcher;
    QPointer<SessionView> m_view;
};

} // namespace etcdscope
