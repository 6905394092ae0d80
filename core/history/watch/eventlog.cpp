// SPDX-License-Identifier: Apache-2.0
#include "core/history/watch/eventlog.h"

namespace etcdscope {

EventLog::EventLog()
{
    m_soon.setSingleShot(true);
    m_soon.setInterval(50);
    connect(&m_soon, &QTimer::timeout, this, &EventLog::changed);
}

void EventLog::add(WatchEvent event)
{
    m_bytes += event.bytes();
    m_events.push_back(std::move(event));
    for (; m_bytes > mostBytes || end() - first() > mostEvents; ++m_first) {
        m_bytes -= m_events.front().bytes();
        m_events.pop_front();
    }
    if (!m_soon.isActive())
        m_soon.start();
}

} // namespace etcdscope
