// SPDX-License-Identifier: Apache-2.0
#include "core/timeline/sessionobservers.h"

#include "core/session/session.h"
#include "core/timeline/timelinerecorder.h"
#include "core/usage/sessionusage.h"

namespace etcdscope {

SessionObservers::SessionObservers(Session &session)
    : m_session(session)
{
}

SessionObservers::~SessionObservers() = default;

SessionUsage *SessionObservers::usage()
{
    Link &link = *m_session.firstLink();
    if (!m_usage && link.api() == Api::V3 && link.keys().store().features().raft)
        m_usage = std::make_unique<SessionUsage>(m_session);
    return m_usage.get();
}

TimelineRecorder *SessionObservers::recorder()
{
    if (!m_recorder && m_session.monitor())
        m_recorder = std::make_unique<TimelineRecorder>(m_session, usage());
    return m_recorder.get();
}

} // namespace etcdscope
