// SPDX-License-Identifier: Apache-2.0
#include "app/storage/waitingwork.h"

#include "app/storage/workoffer.h"
#include "core/base/fileaccess.h"
#include "core/base/fileclaim.h"
#include "core/base/wholefile.h"
#include "core/edit/savedwork.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace etcdscope {

namespace {

/// Takes no FileClaim, which could make a tab wait. A work file is always replaced as a whole.
Result<SavedWork> readWorkFile(const QString &path)
{
    QFile file(path);
    if (!openFile(file, QIODevice::ReadOnly))
        return Error::local(file.errorString());
    return SavedWork::fromBytes(file.readAll());
}

/// The two halves of a renaming are one change.
qsizetype stagedCount(const SavedWork &work)
{
    return std::ranges::count_if(work.staged,
                                 [](const SharedChange &change) { return !change->isNewName(); });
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
            const auto read = readWorkFile(file.filePath());
            work = {.connection = WorkName::of(file.filePath()).connection,
                    .name = read ? read->origin.connection : QString(),
                    .staged = read ? stagedCount(*read) : 0,
                    .edited = read ? read->editCount() : 0,
                    .isUnreadable = !read,
                    .changed = file.lastModified(),
                    .size = file.size()};
        }
        found.insert(file.filePath(), work);
    }
    return found;
}

Result<void> discardWaitingWork(const QString &folder, const QString &connection)
{
    for (const QFileInfo &file : workFilesIn(folder, connection + u'-')) {
        FileClaim claim(file.filePath());
        const bool isOpen = claim.take() == FileClaim::Outcome::Others;
        auto work = readWorkFile(file.filePath());
        if (!work || !work->hasUnwritten())
            continue;
        if (isOpen)
            return Error{.kind = ErrorKind::Conflict};
        work->drafts = {};
        work->newKey = {};
        work->staged = {};
        if (auto written = WholeFile(file.filePath(), WholeFile::Rights::Owner).writeDurably(work->toBytes());
            !written)
            return written;
    }
    return {};
}

} // namespace etcdscope
