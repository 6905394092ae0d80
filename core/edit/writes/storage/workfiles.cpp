// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/storage/workfiles.h"

#include "core/base/files/fileaccess.h"
#include "core/base/files/fileclaim.h"
#include "core/base/files/storedfile.h"
#include "core/base/files/wholefile.h"

#include <QFile>

#include <limits>

namespace etcdscope {

QString historyPathOf(const QString &path)
{
    return path + QLatin1String(".history");
}

Result<QByteArray> workFileBytes(const QString &path)
{
    return StoredFile::readBytes(path, std::numeric_limits<qint64>::max());
}

Result<SavedWork> readWork(const QString &path, WorkKeys &keys)
{
    if (!QFile::exists(path))
        return SavedWork();
    const Result<QByteArray> bytes = workFileBytes(path);
    return bytes ? SavedWork::fromFile(*bytes, keys) : bytes.error();
}

Result<SavedWork> readWorkAndLog(const QString &path, WorkKeys *keys)
{
    WorkKeys none;
    auto work = readWork(path, keys ? *keys : none);
    const auto history = readWork(historyPathOf(path), keys ? *keys : none);
    const auto records = WriteAheadFile(path).read(keys);
    if (!history || !records)
        return history ? records.error() : history.error();
    if (work && QFile::exists(historyPathOf(path)))
        work->addHistory(*history);
    if (work)
        work->recover(*records);
    return work;
}

void removeValuesLeftByCrash(const QString &path)
{
    const QString historyPath = historyPathOf(path);
    FileClaim claim(path);
    if (SavedWork::isEncryptedFile(historyPath) || claim.take() != FileClaim::Outcome::Ours)
        return;
    removeFile(replacementOf(historyPath));
    Result<SavedWork> work = readWorkAndLog(path, nullptr);
    if (!work)
        return;
    SavedWork history = work->takeHistory();
    const QString logPath = WriteAheadFile(path).path();
    bool hadValues = false;
    for (JournalRun &run : history.runs) {
        if (history.lastingRuns.contains(run.tag.id))
            continue;
        for (qsizetype i = 0; i < run.size() && !hadValues; ++i)
            hadValues = hasValues(run.at(i));
        run = withoutValues(run);
    }
    // The log can have the values that the history has dropped already.
    if (!hadValues && !QFile::exists(logPath))
        return;
    if (WholeFile(historyPath, WholeFile::Rights::Owner).writeDurably(history.toBytes())) {
        synchronizeFolderOf(historyPath);
        removeFile(logPath);
    }
}

} // namespace etcdscope
