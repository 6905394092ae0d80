// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/profiles/secretstore.h"

#include <QObject>
#include <QPointer>
#include <QUrl>
#include <QUuid>

#include <functional>
#include <memory>
#include <optional>

namespace etcdscope {

class CacheShelf;
class CommandLineTask;
class EndpointSet;
class MainWindow;
struct Profile;
struct ProfileServices;
struct ProgramSettings;
struct RememberedTab;
class Session;
class SessionRestore;
struct SessionSettings;
class SessionView;
class StartList;
class UserDefinitions;
class WorkKeySource;

/// Opens sessions in tabs: creates the session for an address or a saved connection, chooses its tab, and
/// gives it its local data. Owned by the Application.
class TabOpener final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TabOpener)

public:
    /// All are borrowed.
    struct Parts
    {
        MainWindow &window;
        ProfileServices &profiles;
        const ProgramSettings &settings;
        const CommandLineTask &task;
        UserDefinitions &definitions;
        StartList &startList;
        QString stateFolder;     ///< empty = nothing is stored
        CacheShelf *caches;      ///< null without a state folder
        WorkKeySource *workKeys; ///< may be null
    };

    TabOpener(Parts parts, QObject *parent);

    /// Opens the tabs that `restore` requests, in the place of their pages. Borrowed.
    void setRestore(SessionRestore &restore);

    /// Opens an address that has no saved connection, with the default separator.
    SessionView *openAddress(SessionSettings settings);
    /// As openAddress(), and lists the address among the recent ones.
    void openEndpoints(const EndpointSet &endpoints, const QList<QUrl> &older);
    /// As openEndpoints(), after asking for the secrets that are missing.
    void openUnsaved(const Profile &profile, const std::optional<QString> &password);

    /// Shows the tab of a saved connection, or opens it in a new one.
    void showConnection(const QUuid &id);
    /// The same, and calls `then` once the tab has a session. No call comes if the user cancels.
    void showConnectionThen(const QUuid &id, const std::function<void(SessionView &)> &then);
    /// Opens the saved connections that open at the start of the program. Shows no prompt.
    void openStartupConnections();
    /// Opens the tab again with other settings. Asks first if the user would lose something.
    void replaceSession(SessionView *view, const SessionSettings &settings);

    /// Shows a session that is not restored at the next start, in a new tab or in place of `replaced`.
    SessionView *showTemporary(std::unique_ptr<Session> session, SessionView *replaced = nullptr);
    /// The same for a file that was just read. Builds the tab over several turns of the event loop.
    void showSnapshot(std::unique_ptr<Session> &session);

signals:
    /// Emitted for every tab, once it is in the window.
    void tabOpened(etcdscope::SessionView &view);

private:
    SessionView *openByAddress(SessionSettings settings, Prompting prompting);
    void openConnection(const SessionSettings &settings, Prompting prompting);
    void openWithoutPrompt(const Profile &profile);
    void openRemembered(const RememberedTab &tab, Prompting prompting);
    [[nodiscard]] SessionView *viewOf(const QUuid &id) const;
    /// `prompting` is for the first ssh of its tunnel.
    [[nodiscard]] std::unique_ptr<Session> makeSession(SessionSettings settings,
                                                       Prompting prompting = Prompting::Allowed) const;
    SessionView *showSession(std::unique_ptr<Session> session, SessionView *replaced = nullptr);

    const Parts m_parts;
    MainWindow &m_window;
    ProfileServices &m_profiles;
    QPointer<SessionRestore> m_restore; // null = tabs are neither saved nor restored
};

} // namespace etcdscope
