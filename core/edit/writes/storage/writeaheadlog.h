// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/storage/writeaheadfile.h"

#include <QList>
#include <QObject>
#include <QSet>
#include <QThreadPool>

#include <map>
#include <memory>
#include <vector>

namespace etcdscope {

/// Stores the previous values of keys on disk before their writes are sent. The history file is too slow
/// for that, because it is rewritten whole. It gets the outcomes a little later, and then the log is removed.
///
/// A WorkKeeper owns the log, and writers reach it through Journal::beginWrites(). The log has a thread of
/// its own, so that a save never waits for other work. The destructor waits for that thread.
class WriteAheadLog final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteAheadLog)

public:
    /// `secrets` and `lastingRuns` belong to the keeper; see SavedWork::lastingRuns.
    WriteAheadLog(std::shared_ptr<WriteAheadFile> file, const SecretFilter &secrets,
                  const QSet<quint64> &lastingRuns);
    ~WriteAheadLog() override;

    /// Call it once the file has been read. Intents are queued until this call or failWaitingIntents().
    void start(quint64 lastNumber);
    /// Fails all queued intents. Call it if this tab may not write the file.
    void failWaitingIntents();
    /// While the log is held, new intents are queued instead of written.
    void setAppendingPaused(bool isHeld);

    /// Logs the intent; see Journal::beginWrites(). Cancelling does not stop an append that has started.
    [[nodiscard]] Call<void> begin(const WriteIntent &intent);
    void markWriteRunEnded(quint64 run);
    [[nodiscard]] Call<void> checkDiskSpace(qsizetype bytes);
    /// Whether the values of an entry of the run `run` stay on the disk when the tab is closed.
    [[nodiscard]] bool keepsAfterClosing(quint64 run, const JournalEntry &entry) const;

    [[nodiscard]] quint64 lastIntentNumber() const { return m_lastNumber; }
    /// The numbers of the intents for whose run markWriteRunEnded() has not been called.
    [[nodiscard]] QList<quint64> unfinishedIntentNumbers() const;

signals:
    /// Queued intents are about to be written. A receiver can still delay them with setAppendingPaused().
    void aboutToAppend();
    /// markWriteRunEnded() was called for a run that has an intent.
    void writeRunEnded();
    /// An intent could not be written to disk. `detail` is technical and untranslated.
    void appendFailed(const QString &detail);

private:
    struct Waiting
    {
        WriteIntent intent;
        Promise<void> promise;
    };

    void appendWaiting();
    void append(Waiting waiting);

    const std::shared_ptr<WriteAheadFile> m_file;
    const SecretFilter &m_secrets;
    const QSet<quint64> &m_lastingRuns;
    bool m_isStarted = false;
    bool m_isHeld = false;
    quint64 m_lastNumber = 0;
    std::vector<Waiting> m_waiting;              // queued before start(), or while held
    std::map<quint64, Promise<void>> m_underWay; // being appended; by intent number
    std::map<quint64, quint64> m_open;           // the intent number of each unfinished run
    QThreadPool m_thread;
};

} // namespace etcdscope
