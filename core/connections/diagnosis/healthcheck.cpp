// SPDX-License-Identifier: Apache-2.0
#include "core/connections/diagnosis/healthcheck.h"

#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/connections/session/clustersources.h"
#include "core/connections/session/session.h"

#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>

namespace etcdscope {

namespace {

// Milliseconds added to each deadline, as the monitor notices a failed member list only at its next poll.
constexpr qint64 healthRound = ClusterMonitor::readingInterval + 2'000;

std::chrono::milliseconds timerSpan(qint64 milliseconds)
{
    return std::chrono::milliseconds(std::min<qint64>(milliseconds, std::numeric_limits<int>::max()));
}

} // namespace

HealthCheck::HealthCheck(SessionSettings settings, QObject *parent)
    : QObject(parent)
{
    settings.readOnly = true;
    settings.keepWork = false;
    settings.loadsKeys = false;
    m_session = std::make_unique<Session>(std::move(settings));
    m_deadline.setSingleShot(true);
    connect(&m_deadline, &QTimer::timeout, this, [this] {
        if (m_monitor)
            finish();
        else
            fail(m_session->lastError().value_or(Error{.kind = ErrorKind::Timeout}));
    });
    connect(m_session.get(), &Session::stateChanged, this, &HealthCheck::startMonitorOrFail);
    connect(m_session.get(), &Session::loginRefused, this, &HealthCheck::fail);
}

HealthCheck::~HealthCheck()
{
    m_session->disconnect(this);
}

void HealthCheck::start()
{
    const SessionSettings &settings = m_session->settings();
    m_deadline.start(
        timerSpan(qint64(settings.connectTimeout) * (settings.endpoints.size() + 1) + healthRound));
    m_session->open();
}

/// Runs when the session's state changes. It fails after one attempt per endpoint, or at once for a local or
/// login error.
void HealthCheck::startMonitorOrFail()
{
    if (m_isFinished)
        return;
    if (m_session->state() == Session::State::Open && !m_monitor) {
        startMonitor();
    } else if (m_session->state() == Session::State::Retrying) {
        const Error error = m_session->lastError().value_or(Error{.kind = ErrorKind::Network});
        if (++m_attempts >= m_session->settings().endpoints.size() || error.kind == ErrorKind::Local ||
            error.kind == ErrorKind::Unauthenticated)
            fail(error);
    }
}

void HealthCheck::startMonitor()
{
    Link &link = *m_session->firstLink();
    if (!link.members()) { // kine has no members, so one answer to the status poll ends the check
        connect(&link.pulse(), &StorePulse::changed, this, [this] {
            const std::optional<Error> &error = m_session->lastError();
            error ? fail(Error(*error)) : finish();
        });
        return;
    }
    m_monitor = std::make_unique<ClusterMonitor>(clusterSourcesOf(*m_session));
    connect(m_monitor.get(), &ClusterMonitor::changed, this, [this] {
        if (isComplete())
            finish();
    });
    m_deadline.start(timerSpan(m_session->settings().callTimeout + healthRound));
    m_monitor->setActive(true);
    m_monitor->refresh();
}

bool HealthCheck::isComplete() const
{
    const ClusterState &state = m_monitor->state();
    if (state.isProxy)
        return true;
    if (state.authentication == AuthenticationState::Asking)
        return false;
    if (!state.isListed && (!state.listError || (state.members.empty() && !state.isEndpointRefusing)))
        return false;
    return m_monitor->isSettled();
}

void HealthCheck::finish()
{
    if (std::exchange(m_isFinished, true))
        return;
    m_deadline.stop();
    if (!m_monitor)
        return emit clusterExamined({});
    m_monitor->setActive(false);
    emit clusterExamined(m_monitor->state());
}

void HealthCheck::fail(const Error &error)
{
    if (std::exchange(m_isFinished, true))
        return;
    m_deadline.stop();
    emit failed(error);
}

} // namespace etcdscope
