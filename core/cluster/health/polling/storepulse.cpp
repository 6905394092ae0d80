// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/polling/storepulse.h"

#include <algorithm>

namespace etcdscope {

namespace {
// Short enough for every answer to come within StorePulse::longestSilence after the one before it. A PING of
// HTTP/2 would not do: etcd closes connections that bring one more often than every 5 s.
constexpr int pulseInterval = 2'000;
} // namespace

StorePulse::StorePulse(Maintenance *maintenance, QObject *parent)
    : QObject(parent)
    , m_maintenance(maintenance)
{
    m_timer.setInterval(pulseInterval);
    connect(&m_timer, &QTimer::timeout, this, &StorePulse::beat);
    m_silent.setSingleShot(true);
    m_silent.setTimerType(Qt::PreciseTimer); // a coarse one can fire before silence() is long enough
    connect(&m_silent, &QTimer::timeout, this, &StorePulse::fellSilent);
}

void StorePulse::start()
{
    if (!m_maintenance)
        return;
    m_timer.start();
    m_heard.start();
    heard(m_heard);
    beat();
}

void StorePulse::stop()
{
    m_timer.stop();
    m_silent.stop();
    m_call.cancel();
}

void StorePulse::forgetMember()
{
    m_roundTrip.reset();
    m_status.reset();
    m_refusal.reset();
}

void StorePulse::beat()
{
    if (!m_maintenance || m_call.isActive())
        return; // the last one still waits for its deadline
    QElapsedTimer clock;
    clock.start();
    m_call = m_maintenance->status();
    m_call.then(this, [this, clock](Result<MemberStatus> status) { take(std::move(status), clock); });
}

void StorePulse::heard(const QElapsedTimer &asked)
{
    m_heard = asked;
    m_silent.start(int(std::max<qint64>(0, longestSilence - asked.elapsed())) + 1);
}

void StorePulse::take(Result<MemberStatus> status, const QElapsedTimer &asked)
{
    const qint64 microseconds = asked.nsecsElapsed() / 1000;
    m_error.reset();
    if (status || status.error().kind == ErrorKind::PermissionDenied)
        heard(asked);
    if (status) {
        m_roundTrip = microseconds;
        m_status = std::move(*status);
        m_refusal.reset();
    } else if (status.error().kind == ErrorKind::PermissionDenied) {
        m_roundTrip = microseconds; // it is there
        m_status.reset();
        m_refusal = status.error();
    } else {
        m_roundTrip.reset();
        m_error = status.error();
    }
    emit changed();
}

} // namespace etcdscope
