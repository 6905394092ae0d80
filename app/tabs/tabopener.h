// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/secretstore.h"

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

    /// Opens each tab that `restore` requests, in place of its placeholder page.
    void setRestore(SessionRestore &restore);

    /// Opens an address that has no saved connection, with the default separator.
    SessionView *openAddress(SessionSettings settings);
    /// As openAddress(), and lists the address among the recent ones.
    void openEndpoints(const EndpointSet &endpoints, const QList<QUrl> &older);
    /// As openEndpoints(), after asking for the secrets that are missing.
    void openUnsaved(const Profile &profile, const std::optional<QString> &password);

    void showConnection(const QUuid &id);
    /// Like showConnection(), and calls `then` once the tab has a session, unless the user cancels.
    void showConnectionThen(const QUuid &id, const std::function<void(SessionView &)> &then);
    /// Opens the saved connections that are set to open at startup. Shows no prompt.
    void openStartupConnections();
    /// Opens the tab again with other settings. Asks first if the user would lose something.
    void replaceSession(SessionView *view, const SessionSettings &settings);

    /// Shows a session that is not restored at the next start, in a new tab or in place of `replaced`.
    SessionView *showTemporary(std::unique_ptr<Session> session, SessionView *replaced = nullptr);
    /// Like showTemporary(), for a snapshot or data directory. Builds the tab over several event loop turns.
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
    /// `prompting` says whether ssh may prompt the user when the session's tunnel first starts.
    [[nodiscard]] std::unique_ptr<Session> makeSession(SessionSettings settings,
                                                       Prompting prompting = Prompting::Allowed) const;
    SessionView *showSession(std::unique_ptr<Session> session, SessionView *replaced = nullptr);

    const Parts m_parts;
    MainWindow &m_window;
    ProfileServices &m_profiles;
    QPointer<SessionRestore> m_restore; // null = tabs are neither saved nor restored
};

} // namespace etcdscope
