// SPDX-License-Identifier: Apache-2.0
#include "core/datadir/lonefile.h"

#include "core/datadir/memberfolder.h"
#include "core/snapshot/checkedsnapshot.h"
#include "core/snapshot/snapshotcontents.h"
#include "core/store/snapshotstream.h"

#include <QFileInfo>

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
