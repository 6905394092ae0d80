// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/savedvisits.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class Link;
class StoredFile;

/// Saves a Visit: the revision and time at which this session last saw its cluster. For each earlier visit,
/// it checks whether the cluster was restored or replaced since. If not, that visit's revision times go into
/// the RevisionClock. It sends no requests of its own. Workers read and write the file, and the last write
/// outlives this object. Any number of VisitLogs, in any process, may share a file.
class VisitLog final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(VisitLog)

public:
    enum class Problem { Damaged, Newer, NotWritten };

    /// `link` is a v3 link that outlives the log. With an empty `path`, visits are turned off.
    VisitLog(Link &link, const QString &path);
    ~VisitLog() override;

    /// The visits of earlier sessions, newest first.
    [[nodiscard]] std::vector<Visit> earlier() const;
    /// Whether visits are saved to disk.
    [[nodiscard]] bool isSavingToDisk() const;
    /// Whether earlier() is ready: the file is read, and the first status request was answered or refused. If
    /// that status is behind a visit, it takes up to 6 s longer, to tell a restore from a lagging member.
    [[nodiscard]] bool areEarlierVisitsChecked() const { return m_state == State::Settled; }

    /// Call this when the key cache or the saved timeline shows a restore. The newest earlier visit that had
    /// the same key ranges as the present one becomes Restored, and so do all older visits of that cluster.
    void markLastVisitRestored();
    /// Deletes the file, and writes no more.
    void withdrawConsent();

signals:
    void visitsChanged();
    /// `detail` names the file. For Damaged and Newer the file was renamed, and `detail` has the new name.
    /// NotWritten is emitted at most once.
    void problemFound(etcdscope::VisitLog::Problem problem, const QString &detail);

private:
    enum class State {
        ReadingFile,
        Checking, ///< the earlier visits are loaded, and wait for the cluster's status
        Settled,
    };
    struct Exchange;

    [[nodiscard]] static Exchange mergeIntoFile(StoredFile &file, const SavedVisit &own,
                                                const QSet<QUuid> &restored);
    void synchronizeFile();
    void applyFileResult(const Exchange &result);
    void updateLastSeenFromFeed();
    void applyMemberStatus();
    void beginNewVisit();
    void updatePresentVisit();
    [[nodiscard]] std::optional<qint64> revisionAfter(qint64 time) const;
    [[nodiscard]] bool isClusterBehindVisit(const SavedVisit &visit) const;
    [[nodiscard]] Visit::History historyOf(const SavedVisit &visit, quint64 clusterId) const;
    void checkEarlierVisits();
    void addVisitsToClock();

    Link &m_link;
    const std::shared_ptr<StoredFile> m_file;
    std::vector<SavedVisit> m_earlier;
    SavedVisit m_present;
    std::optional<MemberStatus> m_status;   // the latest status; reset after a restore
    std::optional<MemberStatus> m_unpaired; // a status that waits for a later read, to form a LogMark
    // The newest earlier visit with this hash of key ranges (its `scope`) must still be marked Restored.
    std::optional<QByteArray> m_replacedScope;
    QTimer m_timer;
    qint64 m_unpairedAt = 0; // when m_unpaired arrived; all times are in milliseconds since 1970
    qint64 m_begunAt;
    qint64 m_readAt = 0; // when the file was first read
    int m_answers = 0;   // how many status polls were answered or refused
    State m_state = State::ReadingFile;
    bool m_isLive = false;
    bool m_isClockDue = false; // addVisitsToClock() must run, because a visit's history has changed
    bool m_hasFailed = false;
};

} // namespace etcdscope
