// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/tour/tourstop.h"
#include "core/base/async/call.h"
#include "core/client/net/endpoints/endpointset.h"
#include "core/playground/playground.h"

#include <QObject>
#include <QPointer>

#include <memory>
#include <vector>

namespace etcdscope {

class MainWindow;
class PlaygroundFolder;
class SampleWriter;
class Session;
class SessionView;
class SnapshotOpening;
class TourGuide;
class TroubleMenu;

/// Runs a playground: a private cluster, the data of the tour, and a session for the user. The playground
/// ends when that session or this object is destroyed.
class PlaygroundLauncher final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(PlaygroundLauncher)

public:
    explicit PlaygroundLauncher(QObject *parent = nullptr);
    ~PlaygroundLauncher() override;

    /// Ends with ready() or failed().
    void start(int members = Playground::affordableMembers());
    /// The same for a computer without etcd. The session shows a snapshot of the tour's keys, and its tab
    /// says how to get etcd.
    void startFromSnapshot();
    /// Cancels a start. No signal follows.
    void cancel();
    /// Prepares the stops of the tour in the tab that shows the session, and adds "Scenarios" to it.
    void prepareTab(MainWindow &window, SessionView &view);
    /// Opens a configuration value and the tour in that tab.
    void welcome();
    /// Shows the tour again. A snapshot has none, and says how to get etcd.
    void openTour();

    [[nodiscard]] bool isStarting() const { return m_isStarting; }
    [[nodiscard]] const Playground &playground() const { return m_playground; }

signals:
    /// The cluster has its data. `session` is connected to it but not open yet. A slot must take the session
    /// and open it; otherwise the session is destroyed after the signal.
    void ready(std::unique_ptr<etcdscope::Session> &session);
    /// `text` tells the user what went wrong and what may help. `details` is technical.
    void failed(const QString &text, const QString &details);

private:
    void fill();
    void offerSession();
    void offerSnapshot();
    void offer(std::unique_ptr<Session> session);
    void prepareWorkspaces();
    void end();
    void fail(const Error &error);

    Playground m_playground;
    EndpointSet m_endpoints;
    std::vector<TourStop> m_stops; // whose workspaces are not prepared yet
    std::unique_ptr<SampleWriter> m_writer;
    std::unique_ptr<TroubleMenu> m_trouble;
    std::unique_ptr<TourGuide> m_guide;
    std::shared_ptr<const PlaygroundFolder> m_snapshotFolder; // shared with the worker that writes into it
    Call<QString> m_writingSnapshot;
    std::unique_ptr<SnapshotOpening> m_opening;
    QPointer<SessionView> m_view;
    bool m_isStarting = false;
};

} // namespace etcdscope
