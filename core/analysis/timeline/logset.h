// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/logs/logdigest.h"
#include "core/base/async/call.h"

#include <QObject>
#include <QStringList>

#include <atomic>
#include <memory>
#include <vector>

namespace etcdscope {

/// The logs that the user has added as files or pasted text. Each change rereads all logs on a worker,
/// because their lines are merged. Nothing is written to disk. Destroying the set stops the reading.
class LogSet final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogSet)

public:
    explicit LogSet(QObject *parent = nullptr);

    /// A file that is already in the set is read again, and is not added twice.
    void addFiles(const QStringList &paths);
    /// Adds pasted text, which stays in memory. If `name` is already in use, a number is appended to it.
    void addText(const QString &name, const QByteArray &text);
    /// Copies the member, time zone and year of `source` to the log with the same path, and rereads the logs.
    void updateSourceSettings(const LogSource &source);
    void remove(const QString &path);
    /// Cancels the reading, and undoes the additions, removals and updates that it was reading.
    void stop();

    [[nodiscard]] bool isReading() const { return m_reading.isActive(); }
    /// The progress of the reading, from 0 to 1. Poll it: no signal announces a change.
    [[nodiscard]] double progress() const;
    /// The result of the last completed reading. Null before that, and when the set is empty.
    [[nodiscard]] std::shared_ptr<const LogDigest> digest() const { return m_digest; }
    /// The logs that digest() was made from, in the order of its `files`.
    [[nodiscard]] const std::vector<LogSource> &sources() const { return m_sources; }
    /// The paths that the last reading skipped, because another log contains all of their text.
    [[nodiscard]] const QStringList &pathsSkippedAsDuplicates() const { return m_copies; }
    /// The paths that the user added again for the last reading, although they were already in the set.
    [[nodiscard]] const QStringList &pathsAddedAgain() const { return m_repeats; }

signals:
    void changed();

private:
    void read();
    void finish(const std::shared_ptr<const LogDigest> &digest);

    std::vector<LogSource> m_sources;
    std::vector<LogSource> m_wanted; // m_sources, plus the changes that are being read
    std::shared_ptr<const LogDigest> m_digest;
    QStringList m_copies;
    QStringList m_repeats;
    QStringList m_wantedRepeats; // becomes m_repeats when the reading finishes
    std::shared_ptr<std::atomic<qint64>> m_bytesRead;
    std::shared_ptr<std::atomic<qint64>> m_totalBytes;
    Call<void> m_reading;
};

} // namespace etcdscope
