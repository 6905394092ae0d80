// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/lonefile.h"

#include "core/analysis/datadir/memberfolder.h"
#include "core/client/snapshot/checkedsnapshot.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/store/snapshotstream.h"

#include <QFileInfo>

#include <algorithm>

namespace etcdscope {

bool hasCutChecksum(const SnapshotInfo &snapshot)
{
    const auto *const checked = dynamic_cast<const CheckedSnapshot *>(&snapshot);
    if (!checked || checked->member())
        return false;
    const SnapshotContents &contents = *checked->contents();
    const qint64 behindPages = contents.file.size() - contents.pages.allBytes;
    return behindPages > 0 && behindPages < SnapshotStream::checksumSize;
}

qint64 bytesAfterChecksum(const SnapshotInfo &snapshot)
{
    const auto *const checked = dynamic_cast<const CheckedSnapshot *>(&snapshot);
    if (!checked || !checked->contents()->hasChecksum())
        return 0;
    return checked->facts().fileSize - checked->contents()->checksumOffset - SnapshotStream::checksumSize;
}

qint64 storedKeyCount(const SnapshotInfo &snapshot)
{
    const auto *const checked = dynamic_cast<const CheckedSnapshot *>(&snapshot);
    if (!checked)
        return 0;
    const SnapshotContents &contents = *checked->contents();
    return std::ranges::count_if(contents.order.within(KeyRange::all()), [&](const KeyOrder::Life &life) {
        return life.isCurrentAt(contents.log.size());
    });
}

QString dataDirectoryOfDatabase(const QString &path)
{
    const QFileInfo database(QFileInfo(path).canonicalFilePath());
    const QFileInfo snap(database.path());
    if (database.fileName() != u"db" || snap.fileName() != u"snap" ||
        MemberFolder::list(snap.path()).wal.empty())
        return {};
    const QFileInfo member(snap.path());
    return member.fileName() == u"member" ? member.path() : member.filePath();
}

} // namespace etcdscope
