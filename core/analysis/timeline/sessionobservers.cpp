// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/sessionobservers.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/outcomematching.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "core/analysis/timeline/timelinestore.h"
#include "core/analysis/timeline/visitlog.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/connections/session/session.h"
#include "core/kubernetes/apiserverprefixes.h"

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
    if (!m_recorder && m_session.monitor()) {
        m_recorder = std::make_unique<TimelineRecorder>(m_session, usage(), m_timelineStore.get());
        if (VisitLog *const log = visits())
            QObject::connect(m_recorder.get(), &TimelineRecorder::clusterRestoredOrReplaced, log,
                             &VisitLog::markLastVisitRestored);
    }
    return m_recorder.get();
}

void SessionObservers::setTimelineStore(std::unique_ptr<TimelineStore> store)
{
    Q_ASSERT(!m_recorder && !m_timelineStore);
    m_timelineStore = std::move(store);
}

VisitLog *SessionObservers::visits()
{
    const SessionSettings &settings = m_session.settings();
    Link *const link = m_session.linkOf(Api::V3);
    if (!m_visits && link && !settings.profile.isNull() && !m_session.snapshot())
        m_visits = std::make_unique<VisitLog>(*link, settings.keepVisits ? m_visitsPath : QString());
    return m_visits.get();
}

ApiServerPrefixes &SessionObservers::apiServerPrefixes(KeySpace &keys)
{
    std::unique_ptr<ApiServerPrefixes> &prefixes = m_prefixes[&keys];
    if (!prefixes)
        prefixes = std::make_unique<ApiServerPrefixes>(keys);
    return *prefixes;
}

OutcomeMatching *SessionObservers::outcomeMatching()
{
    if (const auto files = memberFilesOf(m_session.snapshot()); files && !m_matching)
        m_matching = std::make_unique<OutcomeMatching>(files);
    return m_matching.get();
}

} // namespace etcdscope
