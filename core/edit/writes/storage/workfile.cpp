// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/workfile.h"

#include "core/base/files/fileaccess.h"
#include "core/base/files/wholefile.h"
#include "core/edit/writes/storage/workfiles.h"

#include <QFile>

#include <utility>

namespace etcdscope {

namespace {

bool needsFile(const SavedWork &work)
{
    return !work.isEmpty() || !work.withheld.isEmpty() || !work.openIntents.isEmpty() ||
           !work.origin.otherClusters.isEmpty();
}

} // namespace

WorkFile::WorkFile(const QString &path)
    : m_stored(path)
    , m_log(std::make_shared<WriteAheadFile>(path))
{
}

WorkReading WorkFile::read(WorkKeys keys, const SecretFilter &secrets)
{
    const QString &path = m_stored.path();
    const auto guard = m_stored.lock();
    WorkReading reading;
    reading.claim = m_stored.acquireWriteLock();
    if (reading.claim == FileClaim::Outcome::Others)
        return reading;
    auto work = readWork(path, keys);
    const auto history = readWork(historyPathOf(path), keys);
    const auto records = m_log->read(&keys);
    reading.missingKey = keys.missing();
    if (!reading.missingKey.isNull()) {
        m_stored.releaseWriteLock(); // so that Clear Local Data can delete a file whose key is gone
        return reading;
    }
    const auto setAside = [&reading](const QString &unreadable, const Error &error) {
        const auto aside =
            WholeFile(unreadable, WholeFile::Rights::Owner).setAside(QStringLiteral("unreadable"));
        reading.isInTheWay |= !aside;
        reading.complaint =
            aside ? QStringLiteral("%1: %2; it was renamed to %3").arg(unreadable, error.detail, *aside)
                  : QStringLiteral("%1: %2; it cannot be renamed: %3")
                        .arg(unreadable, error.detail, aside.error().detail);
    };
    if (work)
        reading.work = std::move(*work);
    else
        setAside(path, work.error());
    m_hasRunsInWorkFile = !reading.work.runs.empty() || !reading.work.openIntents.isEmpty();
    if (!history)
        setAside(historyPathOf(path), history.error());
    else if (QFile::exists(historyPathOf(path)))
        reading.work.addHistory(*history);
    reading.hasLog = QFile::exists(m_log->path());
    if (records)
        reading.work.recover(*records);
    else
        setAside(m_log->path(), records.error());
    if (!secrets.keepsAll)
        reading.work.findSecrets(secrets.rules);
    return reading;
}

WorkFile::Written WorkFile::write(quint64 version, const SavedWork &all, const SecretFilter &secrets,
                                  const HistoryState &state)
{
    const auto guard = m_stored.lock();
    Result<void> saved = m_stored.save(version, [&] {
        SavedWork kept = all;
        const SavedWork history = kept.takeHistory();
        m_withheld = {};
        if (!secrets.keepsAll && kept.withhold(secrets)) {
            for (const SharedChange &change : all.staged) {
                if (!changeOf(kept.staged, change->write.key))
                    m_withheld += change->write.key;
            }
        }
        return writeInOrder(kept, history, secrets, state);
    });
    // A lock file that cannot be written does not tell why.
    if (const Result<void> room = saved ? saved : m_log->checkDiskSpace(1); !room)
        saved = room;
    return {saved ? QString() : QStringLiteral("%1: %2").arg(m_stored.path(), saved.error().detail),
            m_withheld};
}

bool WorkFile::remove()
{
    const auto guard = m_stored.lock();
    m_log->discard();
    const QString history = historyPathOf(m_stored.path());
    const bool isHistoryRemoved = removeFile(history) || !QFile::exists(history);
    return m_stored.remove() && isHistoryRemoved;
}

Result<void> WorkFile::replace(const QString &path, const SavedWork &work, const std::optional<WorkKey> &key,
                               bool isNeeded)
{
    if (!isNeeded) {
        if (QFile::exists(path) && !removeFile(path))
            return Error::local(QStringLiteral("the file cannot be removed"));
        return {};
    }
    const QByteArray plain = work.toBytes();
    const auto written = key && !m_readBack.contains(path)
                             ? work.migrate(path, plain, *key)
                             : WholeFile(path, WholeFile::Rights::Owner)
                                   .writeDurably(key ? work.encrypted(plain, *key) : plain);
    if (!written)
        return written.error();
    if (key)
        m_readBack += path;
    synchronizeFolderOf(path);
    return {};
}

Result<void> WorkFile::writeHistory(SavedWork history, const SecretFilter &secrets, const HistoryState &state)
{
    if (m_savedState == state && !m_hasRunsInWorkFile)
        return {};
    if (state.dropsValues) { // the log has the values of writes that are still under way
        const auto records = m_log->read();
        if (!records)
            return records.error();
        history.recover(*records);
    }
    auto former = std::exchange(m_filtered, {});
    if (std::exchange(m_filterChanges, state.filterChanges) != state.filterChanges)
        former.clear();
    for (JournalRun &run : history.runs) {
        const quint64 id = run.tag.id;
        const bool isPassing = state.dropsValues && !history.lastingRuns.contains(id);
        m_filtered[id] = {run, isPassing ? withoutValues(run) : secrets.withoutSecrets(run, former[id])};
        run = m_filtered[id].storable;
    }
    Result<void> written = replace(historyPathOf(m_stored.path()), history, secrets.key, needsFile(history));
    if (!written)
        return written;
    m_savedState = state;
    m_hasRunsInWorkFile = false;
    if (state.dropsValues)
        m_log->discard();
    return {};
}

/// The history comes last: if a crash prevents it, the log still has its writes. Only runs that leave a
/// work file of an older format have to be safe first.
Result<void> WorkFile::writeInOrder(const SavedWork &work, const SavedWork &history,
                                    const SecretFilter &secrets, const HistoryState &state)
{
    Result<void> written = m_hasRunsInWorkFile ? writeHistory(history, secrets, state) : Result<void>();
    if (written)
        written = replace(m_stored.path(), work, secrets.key, needsFile(work) || needsFile(history));
    if (written)
        written = writeHistory(history, secrets, state);
    if (written && history.openIntents.isEmpty())
        m_log->removeUpTo(history.lastIntent);
    return written && secrets.key ? m_log->encrypt(*secrets.key) : written;
}

} // namespace etcdscope
