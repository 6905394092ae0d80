// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/connections/form/formgroup.h"

#include <QHash>
#include <QObject>
#include <QUuid>

namespace etcdscope {

class Connections;
class MainWindow;
class SessionView;
struct ProfileServices;
struct SessionSettings;

/// Connects the tabs with the saved connections from which they were opened. It answers the requests of a
/// tab, such as for a password. It also reacts when a connection is changed: by a form, by accepting a
/// certificate, or by another program. A session that is not open yet is replaced by one with the new
/// settings. An open session goes on and offers to open again. A stopped session also only offers this,
/// unless the user changed the connection in this program.
class TabConnections final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TabConnections)

public:
    /// Both are borrowed and must outlive this object.
    TabConnections(MainWindow &window, ProfileServices &profiles);

    /// Call this for every session that is shown.
    void follow(SessionView *view);
    /// Changes the connection of the tab as its form does for Production, and opens it again. A tab that was
    /// opened by address gets a saved connection.
    void treatAsProduction(SessionView *view);

signals:
    /// Replace the session of this view by one with these settings.
    void replacementReady(etcdscope::SessionView *view, const etcdscope::SessionSettings &settings);
    /// The user has saved the connection of a tab that was opened by address.
    void addressSaved(etcdscope::SessionView *view);

private:
    struct Change
    {
        ProfileSecrets typed;
        bool opens = false;  // a session for this connection is about to open
        bool isOurs = false; // the user made the change in this program
    };

    void answer(SessionView *view);
    void attach(SessionView *view, const Profile &openedWith);
    /// Shows the form for a tab that was opened by address, and then opens the saved connection in its place.
    void save(SessionView *view);
    void edit(SessionView *view);
    /// Takes over the settings with which the connecting page has reached the cluster.
    void adopt(SessionView *view, SessionSettings settings, bool saves);
    /// Changes the secrets of the tab's session if that is enough, and otherwise replaces it.
    void connectWith(SessionView *view, const SessionSettings &settings);
    /// Makes the saved connection `id` that of a tab that was opened by address.
    void link(SessionView *view, const QUuid &id);
    /// The saved connection of the tab; null = it has none.
    [[nodiscard]] QUuid idOf(SessionView *view) const;
    void note(const QUuid &id, const Change &change);
    void look();
    /// `savedAs` is the name of the connection, if the tab was opened by address and saved afterwards.
    void offerToOpenAgain(SessionView *view, const QString &savedAs);
    void openAnew(SessionView *view, const ProfileSecrets &typed);

    MainWindow &m_window;
    ProfileServices &m_profiles;
    Connections &m_connections;
    QHash<const QObject *, Profile> m_openedWith; // by view
    QHash<QUuid, Change> m_changes;               // still to be handled
};

} // namespace etcdscope
