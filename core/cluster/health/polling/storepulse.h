// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/maintenance.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <optional>

namespace etcdscope {

/// Asks the member in use for its status every two seconds. So it knows whether the member answers, how long
/// an answer takes, and the state of the cluster.
class StorePulse final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StorePulse)

public:
    /// `maintenance` is borrowed and must outlive this object. Null for a store that is no server, which
    /// counts as always there.
    explicit StorePulse(Maintenance *maintenance, QObject *parent = nullptr);

    /// Asks now, and then regularly.
    void start();
    void stop();
    /// Asks now, unless an answer is still awaited.
    void beat();
    /// Drops the running question, because connections are being made anew.
    void forget() { m_call.cancel(); }
    /// Call this when another member is in use: the last status belongs to the former one.
    void forgetMember();

    /// How long ago the last answered question was sent, in milliseconds. Any answer counts, also a refusal.
    /// Before the first answer, the time since start().
    [[nodiscard]] qint64 silence() const { return m_heard.isValid() ? m_heard.elapsed() : 0; }
    /// In milliseconds. After a longer silence, the data no longer counts as live. One question may get lost.
    static constexpr int longestSilence = 3'000;

    /// How long the last status call took, in microseconds; empty before the first call and after a failed
    /// one.
    [[nodiscard]] std::optional<qint64> roundTrip() const { return m_roundTrip; }
    [[nodiscard]] const std::optional<MemberStatus> &status() const { return m_status; }
    /// The error when the server answers but does not let this user see its status.
    [[nodiscard]] const std::optional<Error> &refusal() const { return m_refusal; }
    /// Any other error of the last call.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }

signals:
    /// Emitted after every answer. A slot may destroy this object.
    void changed();
    /// silence() has exceeded longestSilence.
    void fellSilent();

private:
    void take(Result<MemberStatus> status, const QElapsedTimer &asked);
    void heard(const QElapsedTimer &asked);

    Maintenance *const m_maintenance;
    Call<MemberStatus> m_call;
    QTimer m_timer;
    QTimer m_silent;
    QElapsedTimer m_heard;
    std::optional<qint64> m_roundTrip;
    std::optional<MemberStatus> m_status;
    std::optional<Error> m_refusal;
    std::optional<Error> m_error;
};

} // namespace etcdscope
