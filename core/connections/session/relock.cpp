// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/relock.h"

#include "core/connections/session/session.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

Relock::Relock(Session &session, QObject *parent)
    : QObject(parent)
    , m_session(session)
{
    connect(&m_look, &QTimer::timeout, this, &Relock::look);
    connect(&session, &Session::readOnlyChanged, this, &Relock::follow);
    const auto noteWrite = [this](const Operation &operation) {
        if (!operation.mutates || operation.isAutomatic)
            return;
        m_writes.insert(operation.id);
        touch();
        if (!operation.running)
            m_writes.remove(operation.id);
    };
    connect(&session.network(), &NetworkAccess::operationStarted, this, noteWrite);
    connect(&session.network(), &NetworkAccess::operationFinished, this, noteWrite);
    follow();
}

void Relock::setIdleTime(std::chrono::milliseconds idle)
{
    m_idle = idle;
    follow();
}

void Relock::follow()
{
    const bool applies = m_session.settings().environment.isProduction() && !m_session.isReadOnly() &&
                         m_idle > std::chrono::milliseconds::zero();
    restart();
    if (applies)
        m_look.start(std::clamp<std::chrono::milliseconds>(m_idle / 20, std::chrono::milliseconds(10),
                                                           std::chrono::seconds(1)));
    else
        m_look.stop();
    emit counted();
}

std::optional<std::chrono::milliseconds> Relock::timeLeft() const
{
    if (!m_look.isActive())
        return std::nullopt;
    return std::chrono::milliseconds(std::max<qint64>(m_idle.count() - idleFor(), 0));
}

void Relock::touch()
{
    if (!m_look.isActive())
        return;
    look(); // first, so that the session is locked when the user comes back after a night
    if (!m_look.isActive())
        return;
    restart();
    emit counted();
}

void Relock::restart()
{
    m_since.start();
    m_sinceWall = QDateTime::currentDateTimeUtc();
    withdraw();
}

void Relock::withdraw()
{
    if (std::exchange(m_announced, false))
        emit withdrawn();
}

qint64 Relock::idleFor() const
{
    return std::max(m_since.elapsed(), m_sinceWall.msecsTo(QDateTime::currentDateTimeUtc()));
}

void Relock::look()
{
    if (!m_writes.isEmpty() || m_session.jobs().isWriting()) {
        restart();
        emit counted();
        return;
    }
    const auto links = m_session.links();
    // Running writes delay the lock but do not count as activity. Their operations do, unless they are
    // automatic.
    if (std::ranges::any_of(links, [](Link *link) { return link->keys().writer().writesUnderWay() > 0; }))
        return;
    const qint64 left = m_idle.count() - idleFor();
    if (left <= 0) {
        m_announced = false;
        m_session.setReadOnly(true);
        emit locked();
    } else if (left <= std::min(longestNotice, m_idle / 2).count() && !m_announced) {
        m_announced = true;
        emit announced(left);
    }
    emit counted();
}

} // namespace etcdscope
