// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/error.h"
#include "core/connections/session/sessionsettings.h"

#include <QObject>
#include <QTimer>

#include <memory>

namespace etcdscope {

class ClusterMonitor;
class Session;
struct ClusterState;

/// Asks a cluster once for its members, their status and their metrics. It reads no keys, cannot write, and
/// has a session of its own. It emits clusterExamined() or failed() within the timeouts of the settings.
/// Destroying it cancels the check; from a slot, use deleteLater().
class HealthCheck final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(HealthCheck)

public:
    /// A tunnel in `settings` is started, and runs until the check is destroyed.
    explicit HealthCheck(SessionSettings settings, QObject *parent = nullptr);
    ~HealthCheck() override;

    void start();
    [[nodiscard]] const Session &session() const { return *m_session; }

signals:
    /// After a timeout, some members may still be Reach::Asking. For kine, the state is empty.
    void clusterExamined(const etcdscope::ClusterState &state);
    void failed(const etcdscope::Error &error);

private:
    void startMonitorOrFail();
    void startMonitor();
    [[nodiscard]] bool isComplete() const;
    void finish();
    void fail(const Error &error);

    std::unique_ptr<Session> m_session;
    std::unique_ptr<ClusterMonitor> m_monitor; // borrows from the session
    QTimer m_deadline;
    qsizetype m_attempts = 0;
    bool m_isFinished = false;
};

} // namespace etcdscope
