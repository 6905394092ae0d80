// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/timeline/savedvisits.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class Link;
class StoredFile;

/// Records the present visit of a saved connection, and judges the earlier ones against the cluster that
/// answers now. Visits of the same history go into the feed's RevisionClock. The log sends no request: it
/// only looks at what the link asks anyway. Workers read and write the file, and the last write outlives the
/// object. Any number of logs, in any program, may share a file.
class VisitLog final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(VisitLog)

public:
    enum class Problem { Damaged, Newer, NotWritten };

    /// `link` is a v3 link that outlives the log. With an empty `path`, visits are turned off.
    VisitLog(Link &link, const QString &path);
    ~VisitLog() override;

    /// Newest first, without the present visit.
    [[nodiscard]] std::vector<Visit> earlier() const;
    /// False if visits are turned off.
    [[nodiscard]] bool isKept() const;
    /// The file is read, and the first status has been answered or refused. If that status is behind a visit,
    /// the log waits up to six seconds longer, to tell a restore from a member that lags.
    [[nodiscard]] bool isSettled() const { return m_isSettled; }

    /// Says that the last visit with the present ranges saw another history, as its key cache or its timeline
    /// has shown.
    void noteOtherHistory();
    /// Deletes the file, and writes no more.
    void withdrawConsent();

signals:
    void changed();
    /// `detail` names the file, for Damaged and Newer by its new name. NotWritten comes at most once.
    void problemFound(etcdscope::VisitLog::Problem problem, const QString &detail);

private:
    struct Exchange;

    [[nodiscard]] static Exchange exchange(StoredFile &file, const SavedVisit &own,
                                           const QSet<QUuid> &restored);
    void synchronize();
    void take(const Exchange &result);
    void followFeed();
    void followPulse();
    void beginAnew();
    void record();
    [[nodiscard]] std::optional<qint64> revisionAfter(qint64 time) const;
    [[nodiscard]] bool isBehind(const SavedVisit &visit) const;
    [[nodiscard]] Visit::History historyOf(const SavedVisit &visit, quint64 clusterId) const;
    void judge();
    void feedClock();

    Link &m_link;
    const std::shared_ptr<StoredFile> m_file; // shared with the workers
    std::vector<SavedVisit> m_earlier;
    SavedVisit m_present;
    std::optional<MemberStatus> m_status;      // the last one of the present history
    std::optional<MemberStatus> m_unpaired;    // waits for a revision that was read after it
    std::optional<QByteArray> m_replacedScope; // the last visit with this scope saw another history
    QTimer m_timer;
    qint64 m_unpairedAt = 0; // all times are in milliseconds since 1970
    qint64 m_begunAt;
    qint64 m_readAt = 0; // 0 = the file is not read yet
    int m_answers = 0;   // of the pulse
    bool m_isLive = false;
    bool m_isSettled = false;
    bool m_isClockDue = false; // a visit of the same history is not in the clock yet
    bool m_hasFailed = false;
};

} // namespace etcdscope
