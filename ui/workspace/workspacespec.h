// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QIcon>
#include <QString>

#include <functional>

class QWidget;

namespace etcdscope {

class ActionRegistry;
class OpenTabs;
class Session;
class SessionObservers;
class TabLocation;
class Workspace;

/// What the pages of one tab share. All of it outlives them.
struct TabContext
{
    Session &session;
    SessionObservers &observers;
    ActionRegistry &actions;
    OpenTabs &openTabs;
    TabLocation &location;
};

/// Describes a workspace for all sessions, so that the rail can show its entry before the session is open.
struct WorkspaceSpec
{
    QByteArray id; ///< folder of the feature: "keys"
    QString title; ///< translated
    QIcon icon;
    /// Makes the workspace. Called once for each session, after it has opened.
    std::function<Workspace *(const TabContext &, QWidget *parent)> make;
    /// Returns why an open session does not have this workspace; empty when it has. It is called again
    /// whenever the session gets further keys, until the result is empty. Null = every session has this
    /// workspace.
    std::function<QString(Session &)> whyNot = {};
};

} // namespace etcdscope
