// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writeaheadfile.h"

#include <QList>
#include <QObject>
#include <QThreadPool>

#include <map>
#include <memory>
#include <vector>

namespace etcdscope {

/// Puts former values on the disk before their request leaves. The file of saved work is written as a whole,
/// which takes too long for that; it takes the outcomes over a little later, and then the log is removed.
///
/// A WorkKeeper owns the log, and writers reach it through Journal::beginWrites(). The log has a thread of
/// its own, so that a save never waits for other work. The destructor waits for that thread.
class WriteAheadLog final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WriteAheadLog)

public:
    /// `secrets` is borrowed.
    WriteAheadLog(std::shared_ptr<WriteAheadFile> file, const SecretFilter &secrets);
    ~WriteAheadLog() override;

    /// Says that the file was read, and may be written. Intents wait for this or for giveUp().
    void start(quint64 lastNumber);
    /// Answers the intents that wait with an error: the file is not this log's to write.
    void giveUp();
    /// Intents also wait while the log is held.
    void setHeld(bool isHeld);

    /// See Journal::beginWrites(). The log gives the intent its number and its filter. Cancelling only drops
    /// the answer.
    [[nodiscard]] Call<void> begin(const WriteIntent &intent);
    void end(quint64 run);
    /// Whether the disk would take an intent of this size now.
    [[nodiscard]] Call<void> checkRoom(qsizetype bytes);

    [[nodiscard]] quint64 lastNumber() const { return m_lastNumber; }
    /// The numbers of the intents that have not ended.
    [[nodiscard]] QList<quint64> openNumbers() const;

signals:
    /// Intents are about to be written. A receiver may still hold them.
    void aboutToAppend();
    /// An intent has ended.
    void ended();
    /// An intent is not on the disk. `detail` is technical and untranslated.
    void failed(const QString &detail);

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
    bool m_isStarted = false;
    bool m_isHeld = false;
    quint64 m_lastNumber = 0;
    std::vector<Waiting> m_waiting;              // for start(), or while held
    std::map<quint64, Promise<void>> m_underWay; // by number
    std::map<quint64, quint64> m_open;           // numbers by run
    QThreadPool m_thread;
};

} // namespace etcdscope
