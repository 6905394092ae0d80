// SPDX-License-Identifier: Apache-2.0
#include "core/history/watch/recorder.h"

#include "core/base/async/background.h"
#include "core/base/files/owneronly.h"

#include <QFile>
#include <QFileInfo>
#include <QList>
#include <QMutex>
#include <QMutexLocker>
#include <QThreadPool>

#include <utility>

namespace etcdscope {

/// Whichever worker comes first writes all that waits, so the order holds.
struct Recorder::File
{
    QString drain(const QString &path)
    {
        const QMutexLocker alone(&writing);
        QMutexLocker taking(&queueing);
        const QList<WatchEvent> events = std::exchange(queue, {});
        taking.unlock();
        QByteArray lines;
        for (const WatchEvent &event : events)
            lines += event.toLine();
        const bool isNew = !std::exchange(exists, true);
        QFile file(path);
        const Result<void> opened =
            openOwnerOnly(file, isNew ? QFile::WriteOnly : QFile::Append | QFile::ExistingOnly);
        if (!opened)
            return opened.error().detail;
        if (isNew && QFileInfo(path).isFile())
            restrictToOwner(path); // a file that is replaced; some file systems have no rights
        return file.write(lines) == lines.size() && file.flush() ? QString() : file.errorString();
    }

    QMutex writing;
    QMutex queueing;
    QList<WatchEvent> queue;
    bool exists = false;
};

Recorder::Recorder(std::shared_ptr<const EventLog> log, qint64 from, const QString &path)
    : Job(Type::Recording, State::Running)
    , m_log(std::move(log))
    , m_path(path)
    , m_file(std::make_shared<File>())
    , m_next(from)
{
    connect(m_log.get(), &EventLog::changed, this, &Recorder::write);
    write();
}

Recorder::~Recorder()
{
    if (enqueue(EventLog::mostBytes) > 0)
        QThreadPool::globalInstance()->start([file = m_file, path = m_path] { file->drain(path); });
}

void Recorder::stop()
{
    if (state() != State::Running)
        return;
    m_end = m_log->end();
    setState(State::Stopping);
    write();
}

qint64 Recorder::enqueue(qsizetype bytes)
{
    QList<WatchEvent> events;
    if (m_next < std::min(m_end, m_log->first())) {
        m_next = m_log->first();
        events.append({.kind = WatchEvent::Kind::Missed,
                       .time = m_log->find(m_next)->time,
                       .revision = m_log->find(m_next)->revision});
    }
    for (; m_next < std::min(m_end, m_log->end()) && bytes > 0; ++m_next) {
        const WatchEvent &event = *m_log->find(m_next);
        bytes -= event.bytes();
        if (!event.isReplayed)
            events.append(event);
    }
    const QMutexLocker lock(&m_file->queueing);
    m_file->queue += events;
    return events.size();
}

void Recorder::write()
{
    if (std::exchange(m_isWriting, true))
        return;
    const qint64 events = enqueue(4 * 1024 * 1024);
    inBackground(
        this, [file = m_file, path = m_path] { return file->drain(path); },
        [this, events](const QString &problem) {
            m_written += problem.isEmpty() ? events : 0;
            if (!problem.isEmpty() || m_next >= m_end) {
                m_end = 0;
                m_problem = problem;
                return setState(problem.isEmpty() ? State::Finished : State::Failed);
            }
            m_isWriting = false;
            if (m_next < m_log->end())
                write();
        });
}

} // namespace etcdscope
