// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/secretstore.h"
#include "core/store/api.h"
#include "core/store/entry.h"
#include "ui/window/frame/sessionsummary.h"
#include "ui/workspace/workspacespec.h"

#include <QJsonObject>

#include <QTimer>
#include <QUrl>
#include <QWidget>

#include <memory>
#include <vector>

class QAction;
class QBoxLayout;
class QActionGroup;
class QSettings;
class QSplitter;
class QStackedWidget;

namespace etcdscope {

struct Login;
class ActionRegistry;
class ConnectingPage;
class DecryptionAction;
class EndpointLearning;
class KeySpace;
class LogPanel;
class MessageBar;
class MessageStack;
class OpenTabs;
class OperationLogModel;
class ReadOnlySwitch;
class RecoveryBars;
class SessionMessages;
class SessionStatus;
class StatusLine;
class TabLocation;
class UnsavedEdits;
class V2Actions;
class WorkspaceRail;

/// The tab of one session: shows its workspaces, between the rail, the messages and the status line. Owns the
/// session, and closes it when the view is destroyed.
class SessionView final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SessionView)

public:
    /// `openTabs`, `actions` and `settings` are borrowed and must outlive the view.
    SessionView(OpenTabs &openTabs, std::unique_ptr<Session> session, std::vector<WorkspaceSpec> workspaces,
                ActionRegistry &actions, QSettings &settings, QWidget *parent = nullptr);
    ~SessionView() override;

    [[nodiscard]] Session &session() { return *m_session; }
    [[nodiscard]] SessionObservers &observers() { return *m_observers; }
    [[nodiscard]] ConnectingPage &connecting() { return *m_connecting; }
    [[nodiscard]] DecryptionAction &decryption() { return *m_decryption; }
    [[nodiscard]] SessionStatus &status() { return *m_status; }
    [[nodiscard]] const SessionSummary &summary() const;
    [[nodiscard]] TabLocation &location() const { return *m_location; }
    [[nodiscard]] OperationLogModel &log() { return *m_log; }

    /// Returns the workspace with this id; null until the session has opened.
    [[nodiscard]] Workspace *workspace(const QByteArray &id) const;

    /// Returns all workspaces that exist, in the order of the rail.
    [[nodiscard]] QList<Workspace *> workspaces() const;

    /// Returns the state of each workspace by its id, see Workspace::saveState().
    [[nodiscard]] QJsonObject workspaceStates() const;
    /// Restores these states, each as soon as its workspace exists.
    void restoreWorkspaces(const QJsonObject &states);

    /// Shows the workspace that contains `widget`, and the view in it. Does nothing if `widget` is in no
    /// workspace. With what the caller shows there next, this is one step of Back.
    void reveal(const QWidget *widget);
    /// Calls Workspace::isInFront(). True for widgets that are in no workspace.
    [[nodiscard]] bool isInFront(const QWidget &part) const;
    /// Whether `part` is in a workspace. Only there do all shortcuts of the session work.
    [[nodiscard]] bool isInWorkspace(const QWidget &part) const;
    void focusFirst();
    /// Brings a workspace to the front, also before the session is open. False if there is none with this id.
    bool showWorkspace(const QByteArray &id);
    [[nodiscard]] QByteArray currentWorkspace() const { return m_entries[size_t(m_current)].spec.id; }
    /// Null unless the session shows files.
    [[nodiscard]] RecoveryBars *recoveryBars() const { return m_recovery; }

    /// The number of keys whose edits would be lost by closing.
    [[nodiscard]] int unsavedCount() const;

    void saveLayout();

    [[nodiscard]] ReadOnlySwitch &readOnly() { return *m_readOnly; }
    /// For the context menu of its tab.
    [[nodiscard]] QList<QAction *> tabActions() const;

    /// Changes the session's user and password.
    void setLogin(const Login &login);
    /// Shows a problem of the whole session. The message stays until the user closes it.
    /// Puts `bar` above the pages and their messages, and owns it.
    void addBar(QWidget &bar);
    void showProblem(const QString &text, const QString &details);
    void showInformation(const QString &text);
    /// For messages with a topic or buttons of their own.
    [[nodiscard]] MessageStack &messages() { return *m_messages; }

    /// Whether the session belongs to a saved connection. If so, the user can edit the connection; otherwise,
    /// the user can save one. False by default.
    void setKept(bool kept);
    /// The name of the tab.
    [[nodiscard]] QString name() const;

signals:
    /// The pages and the session are still whole. A child that uses them must end now.
    void aboutToBeDestroyed();
    /// Emitted at most ten times a second.
    void summaryChanged();
    /// A workspace was added, or other actions of a workspace are in front now.
    void actionsChanged();
    void keepRequested();
    /// The user wants to sign in, perhaps because the cluster refused the login. Answer with setLogin().
    void loginRequested();
    /// See Workspace::snapshotRequested().
    void snapshotRequested(const QString &path);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    struct Entry
    {
        WorkspaceSpec spec;
        Workspace *workspace = nullptr;
        QAction *action = nullptr;
    };

    void buildEntries(std::vector<WorkspaceSpec> workspaces, ActionRegistry &actions);
    void buildSessionActions(ActionRegistry &actions);
    void buildLayout();
    void followSession();
    void adopt(Entry &entry, Workspace *workspace);
    void restoreState(const Entry &entry);
    void makeWorkspaces();
    void makeOtherEntriesAfterFirstRows();
    void makeEntriesFrom(int index);
    void makeEntry(int index);
    void followKeys(KeySpace &space);
    void setCurrent(int index);
    void turnToPage(int index);
    void updatePageActions(const Entry &entry);
    void followLockout();
    void buildRequests();
    void openRequests();

    OpenTabs &m_openTabs;
    const std::unique_ptr<Session> m_session;
    const std::unique_ptr<SessionObservers> m_observers;
    ActionRegistry &m_actions;
    QSettings &m_settings;
    TabLocation *m_location;
    OperationLogModel *m_log;
    MessageBar *m_bar;
    MessageStack *m_messages;
    ReadOnlySwitch *m_readOnly;
    V2Actions *m_v2;
    EndpointLearning *m_learning;
    WorkspaceRail *m_rail;
    QSplitter *m_splitter;
    QStackedWidget *m_stack;
    ConnectingPage *m_connecting;
    LogPanel *m_requests = nullptr;
    RecoveryBars *m_recovery = nullptr;
    DecryptionAction *m_decryption = nullptr;
    StatusLine *m_statusLine;
    UnsavedEdits *m_unsaved;
    QActionGroup *m_group;
    QAction *m_pinLog = nullptr;
    QBoxLayout *m_middle = nullptr; // has the bars and the pages
    QAction *m_keep = nullptr;
    QAction *m_copyAddress = nullptr;
    std::vector<Entry> m_entries;
    QJsonObject m_states; // of workspaces that do not exist yet
    int m_current = 0;
    QWidgetList m_frame; // rail and status line, which the connecting page goes without
    std::unique_ptr<SessionStatus> m_status;
    std::unique_ptr<SessionMessages> m_sessionMessages;
};

} // namespace etcdscope
