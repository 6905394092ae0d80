// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/backoff.h"
#include "core/client/rpc/channel.h"
#include "core/client/v3/v3leases.h"

#include <QByteArrayView>
#include <QTimer>

#include <memory>
#include <optional>

namespace etcdscope {

/// Renews one lease over a LeaseKeepAlive stream of its own. A stream that fails or stays silent is replaced.
/// The JSON gateway takes one request for each stream, so there each renewal opens a new one.
class V3KeepAlive final : public LeaseKeepAlive, private MessageSink
{
    Q_OBJECT

public:
    enum class Mode {
        Regularly,
        OnRequest, ///< only after renew()
    };

    /// `leases` is borrowed. `permit` is for this lease, or null.
    V3KeepAlive(V3Leases &leases, qint64 id, std::shared_ptr<const CallPermit> permit, Mode mode);
    ~V3KeepAlive() override;

    /// Sends a renewal now, unless one is under way.
    void renew();
    /// Ends the renewals for good, without a signal.
    void stop();
    /// The lease does not expire before this steadyNow(). It counts from when the last answered renewal was
    /// sent; 0 before that.
    [[nodiscard]] qint64 confirmedUntil() const { return m_confirmedUntil; }

private:
    std::optional<QString> messageStarted(qint64 size) override;
    std::optional<QString> messageData(QByteArrayView bytes) override;
    std::optional<QString> messageEnded() override;

    void tick();
    void takeAnswer();
    void streamEnded(const std::optional<Error> &error);
    void tryAgain(const Error &error);
    void dropStream();

    V3Leases &m_leases;
    const qint64 m_id;
    const std::shared_ptr<const CallPermit> m_permit;
    const Mode m_mode;
    QByteArray m_message;
    std::optional<LeaseState> m_answer; // until takeAnswer()
    std::unique_ptr<ServerStream> m_stream;
    bool m_streamHasWorked = false;
    bool m_isStopped = false;
    qint64 m_sent = 0; // when the renewal under way was sent; 0 = there is none
    qint64 m_due = 0;  // when to send the next renewal; 0 = never
    qint64 m_confirmedUntil = 0;
    qint64 m_patience = 5'000; // milliseconds to wait for an answer
    Backoff m_backoff{200, 1'000};
    QTimer m_tick; // a timer for m_due itself would stand still while the computer sleeps
};

} // namespace etcdscope
