// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <map>
#include <memory>

namespace etcdscope {

class ApiServerPrefixes;
class KeySpace;
class OutcomeMatching;
class Session;
class SessionUsage;
class TimelineRecorder;
class TimelineStore;
class VisitLog;

/// Owns the services that the pages of a session share. Each is created at its first use, which requires an
/// open session. The owner of the session owns this object, and destroys it before the session.
class SessionObservers final
{
    Q_DISABLE_COPY_MOVE(SessionObservers)

public:
    explicit SessionObservers(Session &session);
    ~SessionObservers();

    /// The analysis of database usage. Null unless the session's first link is v3 and has raft.
    [[nodiscard]] SessionUsage *usage();
    /// Null if the session has no cluster monitor, as when it shows a file.
    [[nodiscard]] TimelineRecorder *recorder();
    [[nodiscard]] bool isRecording() const { return m_recorder != nullptr; }
    /// Sets the store in which the timeline is saved. Call it at most once, before recorder().
    void setTimelineStore(std::unique_ptr<TimelineStore> store);
    /// The record of earlier sessions. Null unless this session is of a saved connection, and has a v3 link.
    [[nodiscard]] VisitLog *visits();
    /// Sets the file of the VisitLog. Call it before visits(). Without a file, no visits are recorded.
    void setVisitsPath(const QString &path) { m_visitsPath = path; }
    /// Finds the key prefixes of Kubernetes API servers in `keys`, which must belong to this session.
    [[nodiscard]] ApiServerPrefixes &apiServerPrefixes(KeySpace &keys);
    /// Null unless the session is that of a data directory.
    [[nodiscard]] OutcomeMatching *outcomeMatching();

private:
    Session &m_session;
    std::unique_ptr<SessionUsage> m_usage;
    std::unique_ptr<TimelineStore> m_timelineStore;
    std::unique_ptr<TimelineRecorder> m_recorder; // borrows m_usage and m_timelineStore
    std::map<const KeySpace *, std::unique_ptr<ApiServerPrefixes>> m_prefixes;
    std::unique_ptr<OutcomeMatching> m_matching;
    QString m_visitsPath;
    std::unique_ptr<VisitLog> m_visits;
};

} // namespace etcdscope
