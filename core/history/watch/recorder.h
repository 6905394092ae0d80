// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/job.h"
#include "core/history/watch/eventlog.h"

#include <memory>

namespace etcdscope {

/// Writes the live events of a log into a file of JSON Lines that only this user can read. A worker writes,
/// so the file follows the log closely. If the disk is so slow that the log forgets events first, the file
/// gets a marker.
class Recorder final : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Recorder)

public:
    /// Replaces the file, and begins with the event that has the number `from`.
    Recorder(std::shared_ptr<const EventLog> log, qint64 from, const QString &path);
    /// Hands the rest to a worker. The program does not end before that has written it.
    ~Recorder() override;

    /// Takes no newer events. The job is Finished when the rest is written.
    void stop() override;
    [[nodiscard]] const QString &path() const { return m_path; }
    [[nodiscard]] qint64 progress() const override { return m_written; } ///< events
    /// What the system said if the job has failed; else empty.
    [[nodiscard]] const QString &problem() const { return m_problem; }

private:
    struct File;

    void write();
    /// Hands about this many bytes of events to the file. Returns how many events.
    qint64 enqueue(qsizetype bytes);

    const std::shared_ptr<const EventLog> m_log;
    const QString m_path;
    const std::shared_ptr<File> m_file;
    QString m_problem;
    qint64 m_next;
    qint64 m_end = std::numeric_limits<qint64>::max();
    qint64 m_written = 0;
    bool m_isWriting = false; // stays true after the end
};

} // namespace etcdscope
