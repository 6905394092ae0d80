// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/logs/logdigest.h"

#include <QObject>
#include <QStringList>

#include <memory>
#include <vector>

namespace etcdscope {

/// The logs that the user has added, by file or by paste. Each change reads all of them again, on a worker,
/// because their lines are joined. Nothing is written to disk. Destroying it stops the reading.
class LogSet final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LogSet)

public:
    explicit LogSet(QObject *parent = nullptr);
    ~LogSet() override;

    /// A file that is there already is read anew, and counts once.
    void addFiles(const QStringList &paths);
    /// The text stays in memory. It gets a number after `name` if that is taken.
    void addText(const QString &name, const QByteArray &text);
    /// Takes the member, zone and year for the log with the same path.
    void update(const LogSource &source);
    void remove(const QString &path);
    /// Ends the reading at once, and takes back the changes that it was for.
    void stop();

    [[nodiscard]] bool isReading() const { return m_options.isCancelled != nullptr; }
    /// Of the reading, from 0 to 1. No signal announces a change.
    [[nodiscard]] double progress() const;
    /// Of the last reading that came to its end; null while there is none, and without logs.
    [[nodiscard]] std::shared_ptr<const LogDigest> digest() const { return m_digest; }
    /// One for each of the digest's `files`, in their order.
    [[nodiscard]] const std::vector<LogSource> &sources() const { return m_sources; }
    /// The paths that the last reading left out because another log has all of their text.
    [[nodiscard]] const QStringList &copies() const { return m_copies; }
    /// The paths that were there already when they were added for the last reading.
    [[nodiscard]] const QStringList &repeats() const { return m_repeats; }

signals:
    /// isReading() or digest() has changed.
    void changed();

private:
    void read();
    void cancel();
    void finish(const std::shared_ptr<const LogDigest> &digest);

    std::vector<LogSource> m_sources;
    std::vector<LogSource> m_wanted; // the same, with the changes that are being read
    std::shared_ptr<const LogDigest> m_digest;
    QStringList m_copies;
    QStringList m_repeats;
    QStringList m_wantedRepeats;                       // of the reading
    LogOptions m_options;                              // of the reading
    std::shared_ptr<std::atomic<qint64>> m_totalBytes; // of the reading
    Call<void> m_reading;
};

} // namespace etcdscope
