// SPDX-License-Identifier: Apache-2.0
#include "app/storage/waitingwork.h"

#include "app/storage/workoffer.h"
#include "core/base/files/fileclaim.h"
#include "core/base/files/storedfile.h"
#include "core/base/files/wholefile.h"
#include "core/edit/writes/storage/savedwork.h"

#include <QDir>
#include <QFileInfo>

namespace etcdscope {

namespace {

/// Reads the file without locking it, so no tab has to wait. That is safe, as it is replaced atomically.
Result<QByteArray> readWorkFile(const QString &path)
{
    return StoredFile::readBytes(path, std::numeric_limits<qint64>::max());
}

Result<WorkSummary> summaryOfWorkFile(const Result<QByteArray> &bytes)
{
    return bytes ? WorkSummary::ofFile(*bytes) : bytes.error();
}

QFileInfoList workFilesIn(const QString &folder, const QString &start = {})
{
    return QDir(folder).entryInfoList({start + QLatin1String("*.work")}, QDir::Files);
}

} // namespace

WorkFiles countWaitingWork(const QString &folder, const WorkFiles &known)
{
    WorkFiles found;
    for (const QFileInfo &file : workFilesIn(folder)) {
        WaitingWork work = known.value(file.filePath());
        if (work.changed != file.lastModified() || work.size != file.size()) {
            const auto read = summaryOfWorkFile(readWorkFile(file.filePath()));
            work = {.connection = WorkName::of(file.filePath()).connection,
                    .name = read ? read->connection : QString(),
                    .staged = read ? read->staged : 0,
                    .edited = read ? read->edited : 0,
                    .isUnreadable = !read,
                    .changed = file.lastModified(),
                    .size = file.size()};
        }
        found.insert(file.filePath(), work);
    }
    return found;
}

Result<void> discardWaitingWork(const QString &folder, const QString &connection, WorkKeys &keys)
{
    for (const QFileInfo &file : workFilesIn(folder, connection + u'-')) {
        FileClaim claim(file.filePath());
        const bool isOpen = claim.take() == FileClaim::Outcome::Others;
        const Result<QByteArray> bytes = readWorkFile(file.filePath());
        const Result<WorkSummary> summary = summaryOfWorkFile(bytes);
        if (!summary || (summary->staged == 0 && summary->edited == 0))
            continue;
        if (isOpen)
            return Error{.kind = ErrorKind::Conflict};
        auto work = SavedWork::fromFile(*bytes, keys);
        if (!work)
            return work.error();
        work->drafts = {};
        work->newKey = {};
        work->staged = {};
        const std::optional<WorkKey> &key = work->key;
        const QByteArray rest = key ? work->encrypted(work->toBytes(), *key) : work->toBytes();
        if (auto written = WholeFile(file.filePath(), WholeFile::Rights::Owner).writeDurably(rest); !written)
            return written;
    }
    return {};
}

} // namespace etcdscope
