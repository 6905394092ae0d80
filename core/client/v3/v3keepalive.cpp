// SPDX-License-Identifier: Apache-2.0
#include "core/client/v3/v3keepalive.h"

#include "core/base/steadytime.h"
#include "core/client/rpc/methods.h"
#include "core/client/v3/v3messages.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

V3KeepAlive::V3KeepAlive(V3Leases &leases, qint64 id, std::shared_ptr<const CallPermit> permit, Mode mode)
    : m_leases(leases)
    , m_id(id)
    , m_permit(std::move(permit))
    , m_mode(mode)
{
    connect(&m_tick, &QTimer::timeout, this, &V3KeepAlive::tick);
    m_tick.start(100);
    if (mode == Mode::Regularly) {
        m_leases.m_keptAlive.insert(id);
        renew();
    }
}

V3KeepAlive::~V3KeepAlive()
{
    m_stream.reset();
    stop();
}

void V3KeepAlive::stop()
{
    if (std::exchange(m_isStopped, true))
        return;
    if (m_mode == Mode::Regularly)
        m_leases.m_keptAlive.erase(m_leases.m_keptAlive.find(m_id));
    m_tick.stop();
    dropStream();
}

void V3KeepAlive::renew()
{
    if (m_isStopped || m_sent != 0)
        return;
    m_sent = steadyNow();
    m_due = 0;
    etcdserverpb::LeaseKeepAliveRequest request;
    request.set_id(m_id);
    if (m_stream && m_stream->canSend()) {
        m_stream->setRevision(0);
        return m_stream->send(request);
    }

    dropStream();
    CallOptions options;
    options.deadline = 0;
    options.maxMessageSize = 4'096;
    options.metadata = {{"hasleader", "true"}}; // a member without a leader says so at once
    options.isAutomatic = m_mode == Mode::Regularly;
    options.permit = m_permit;
    options.lease = m_id;
    m_stream = m_leases.channel().open(methods::leaseKeepAlive, request, *this, options);
    connect(m_stream.get(), &ServerStream::received, this, &V3KeepAlive::takeAnswer);
    connect(m_stream.get(), &ServerStream::finished, this, &V3KeepAlive::streamEnded);
}

void V3KeepAlive::tick()
{
    if (m_sent != 0 && steadyNow() > m_sent + m_patience)
        tryAgain({.kind = ErrorKind::Timeout,
                  .fate = RequestFate::MaybeSent,
                  .detail = QStringLiteral("the renewal of the lease was not answered")});
    else if (m_due != 0 && steadyNow() >= m_due)
        renew();
}

std::optional<QString> V3KeepAlive::messageStarted(qint64)
{
    m_message.clear();
    return std::nullopt;
}

std::optional<QString> V3KeepAlive::messageData(QByteArrayView bytes)
{
    m_message.append(bytes);
    return std::nullopt;
}

std::optional<QString> V3KeepAlive::messageEnded()
{
    etcdserverpb::LeaseKeepAliveResponse response;
    if (!response.ParseFromArray(m_message.constData(), int(m_message.size())) || response.id() != m_id)
        return QStringLiteral("the answer is no renewal of this lease");
    const qint64 seconds = boundedSeconds(response.ttl());
    m_answer =
        LeaseState{.id = m_id, .granted = seconds, .left = seconds, .term = response.header().raft_term()};
    if (m_answer->exists() && m_stream) // by this, the log knows that the last renewal was answered
        m_stream->setRevision(response.header().revision());
    return std::nullopt;
}

void V3KeepAlive::takeAnswer()
{
    const std::optional<LeaseState> state = std::exchange(m_answer, std::nullopt);
    if (!state || m_sent == 0)
        return;
    if (!state->exists()) { // etcd reports success, with a TTL of 0
        stop();
        emit ended({.kind = ErrorKind::NotFound,
                    .fate = RequestFate::Answered,
                    .detail = QStringLiteral("the lease has ended")});
        return;
    }
    const qint64 whole = state->granted * 1'000;
    const qint64 sent = std::exchange(m_sent, 0);
    m_confirmedUntil = sent + whole;
    m_due = m_mode == Mode::Regularly ? sent + whole / 3 : 0;
    m_patience = std::clamp<qint64>(whole / 4, 1'000, 5'000);
    m_streamHasWorked = true;
    m_backoff.reset();
    emit m_leases.renewed(*state);
    emit renewed(*state);
}

void V3KeepAlive::streamEnded(const std::optional<Error> &error)
{
    takeAnswer();
    if (m_isStopped || m_sent == 0) // the next renewal opens another stream
        return dropStream();
    // An old stream can fail because its token has expired. Only the refusal of a new stream is final.
    const Error why = error.value_or(v3messages::incomplete(RequestFate::MaybeSent));
    if (why.mayPass() || m_streamHasWorked)
        return tryAgain(why);
    stop();
    emit ended(why);
}

void V3KeepAlive::tryAgain(const Error &error)
{
    dropStream();
    m_sent = 0;
    m_due = steadyNow() + m_backoff.next();
    emit troubled(error);
}

void V3KeepAlive::dropStream()
{
    m_streamHasWorked = false;
    if (!m_stream)
        return;
    m_stream->disconnect(this);
    m_stream->cancel();
    m_stream.release()->deleteLater(); // it may be the sender
}

} // namespace etcdscope
