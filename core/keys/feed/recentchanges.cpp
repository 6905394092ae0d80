// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/recentchanges.h"

#include <utility>

namespace etcdscope {

namespace {

constexpr int fadeInterval = 750; // milliseconds

} // namespace

RecentChanges::RecentChanges(std::function<Position()> newest)
    : m_newest(std::move(newest))
{
    m_timer.setInterval(fadeInterval);
    connect(&m_timer, &QTimer::timeout, this, &RecentChanges::fade);
}

void RecentChanges::startFading()
{
    if (!m_timer.isActive())
        m_timer.start();
}

void RecentChanges::fade()
{
    const Position newest = m_newest();
    if (m_since == newest)
        m_timer.stop();
    m_since = std::exchange(m_next, newest);
    emit faded();
}

} // namespace etcdscope
