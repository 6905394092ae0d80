// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/watch/savedwatch.h"
#include "core/history/watch/watcher.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/workspacespec.h"

#include <QIcon>
#include <QJsonObject>
#include <QList>
#include <QTimer>
#include <QWidget>

#include <map>
#include <memory>

class QAction;
class QHideEvent;
class QShowEvent;

namespace etcdscope {

class EventPanel;
class GroupedList;
class Link;
class MessageBar;
class Notifier;
class OpenTabs;
class Recorder;
class ReplayBar;
class SheetStack;
class WriteTarget;

/// The watches and replays of a session on the left, and their events on the right. They go on while it is
/// hidden.
class WatchWorkspace final : public Workspace
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WatchWorkspace)

public:
    /// `session` and `registry` are borrowed and outlive the workspace.
    WatchWorkspace(OpenTabs &openTabs, Session &session, ActionRegistry &registry, QWidget *parent = nullptr);
    ~WatchWorkspace() override;

    [[nodiscard]] QString title() const override { return tr("Watch"); }
    void focusFirst() override;
    /// Watches the key or the folder from now on; with a query, only the keys that match.
    void showItem(const Destination &destination) override;
    [[nodiscard]] PageSelection selectedKeys() const override;
    /// The watches that have not ended, without their events.
    [[nodiscard]] QJsonObject saveState() const override;
    /// Starts those watches from now on, each as soon as the session has its API.
    void restoreState(const QJsonObject &state) override;

    Watcher &watch(Link &link, Watcher::Options options);
    /// Writes the events of the list, and all further ones, into a file.
    void record(const QString &path);
    /// See Replay::setSpeed().
    void replay(const QString &path, double speed);
    [[nodiscard]] const EventLog &log() const { return *m_log; }

signals:
    /// An event in the list has been selected.
    void eventChosen();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void addActions(ActionRegistry &registry);
    void buildLayout();
    void askForWatch();
    void startSaved();
    void askForFile(bool records);
    void add(std::unique_ptr<EventSource> source);
    void removeCurrent();
    void showSources();
    void follow();
    void leadToEvent(ToKey::Show show);
    [[nodiscard]] EventSource *sourceOf(const QByteArray &row) const;
    [[nodiscard]] EventSource *current() const;

    OpenTabs &m_openTabs;
    Session &m_session;
    const std::shared_ptr<EventLog> m_log = std::make_shared<EventLog>(); // shared with a recording
    std::map<int, std::unique_ptr<EventSource>> m_sources;                // by id
    QList<SavedWatch> m_waiting;                                          // for their API
    Recorder *m_recorder = nullptr;
    int m_lastId = 0;
    WriteTarget *m_target;
    GroupedList *m_list;
    SheetStack *m_sheets;
    MessageBar *m_problem;
    MessageBar *m_recording;
    ReplayBar *m_replayBar;
    EventPanel *m_events;
    Notifier *m_notifier;
    struct
    {
        QAction *create, *pause, *notify, *remove, *record, *open, *clear, *copy, *hideKey, *showKey,
            *history, *travel;
    } m_actions = {};
    QTimer m_clock;
};

[[nodiscard]] WorkspaceSpec watchWorkspace();

} // namespace etcdscope
