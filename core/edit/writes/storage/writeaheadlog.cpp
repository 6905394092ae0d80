// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/writeaheadlog.h"

#include "core/base/async/onworker.h"

#include <utility>

namespace etcdscope {

WriteAheadLog::WriteAheadLog(std::shared_ptr<WriteAheadFile> file, const SecretFilter &secrets,
                             const QSet<quint64> &lastingRuns)
    : m_file(std::move(file))
    , m_secrets(secrets)
    , m_lastingRuns(lastingRuns)
{
    m_thread.setMaxThreadCount(1);
}

WriteAheadLog::~WriteAheadLog()
{
    m_thread.waitForDone();
}

bool WriteAheadLog::keepsAfterClosing(quint64 run, const JournalEntry &entry) const
{
    if (m_secrets.keepsAll || !hasValues(entry))
        return true;
    return m_secrets.key ? !m_secrets.withholds(entry) : m_lastingRuns.contains(run);
}

void WriteAheadLog::start(quint64 lastNumber)
{
    m_isStarted = true;
    m_lastNumber = lastNumber;
    appendWaiting();
}

void WriteAheadLog::setAppendingPaused(bool isHeld)
{
    m_isHeld = isHeld;
    appendWaiting();
}

void WriteAheadLog::appendWaiting()
{
    if (!m_isStarted || m_isHeld || m_waiting.empty())
        return;
    emit aboutToAppend();
    if (m_isHeld)
        return;
    for (Waiting &waiting : std::exchange(m_waiting, {}))
        append(std::move(waiting));
}

void WriteAheadLog::failWaitingIntents()
{
    for (const Waiting &waiting : std::exchange(m_waiting, {}))
        waiting.promise.finish(Error::local(QStringLiteral("work is not kept on disk")));
}

Call<void> WriteAheadLog::begin(const WriteIntent &intent)
{
    const Promise<void> promise;
    m_waiting.push_back({intent, promise});
    appendWaiting();
    return promise.call();
}

void WriteAheadLog::append(Waiting waiting)
{
    if (waiting.promise.ended()) // the caller cancelled while waiting, and will not send the writes
        return;
    waiting.intent.number = ++m_lastNumber;
    waiting.intent.secrets = m_secrets;
    m_open[waiting.intent.tag.id] = m_lastNumber;
    m_underWay.emplace(m_lastNumber, std::move(waiting.promise));
    m_thread.start([this, intent = std::move(waiting.intent)] {
        QMetaObject::invokeMethod(
            this,
            [this, number = intent.number, written = m_file->append(intent)] {
                const Promise<void> promise = std::move(m_underWay.extract(number).mapped());
                if (!written)
                    emit appendFailed(QStringLiteral("%1: %2").arg(m_file->path(), written.error().detail));
                promise.finish(written);
            },
            Qt::QueuedConnection);
    });
}

void WriteAheadLog::markWriteRunEnded(quint64 run)
{
    if (m_open.erase(run) > 0)
        emit writeRunEnded();
}

Call<void> WriteAheadLog::checkDiskSpace(qsizetype bytes)
{
    return onWorker<void>(this, [file = m_file, bytes] { return file->checkDiskSpace(bytes); });
}

QList<quint64> WriteAheadLog::unfinishedIntentNumbers() const
{
    QList<quint64> numbers;
    for (const auto &[run, number] : m_open)
        numbers += number;
    return numbers;
}

} // namespace etcdscope
