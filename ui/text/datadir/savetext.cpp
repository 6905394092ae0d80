// SPDX-License-Identifier: Apache-2.0
#include "ui/text/datadir/savetext.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/snapshotwriter.h"
#include "core/base/files/filepaths.h"
#include "core/store/snapshotinfo.h"
#include "ui/text/format.h"

#include <QDir>
#include <QFileInfo>

namespace etcdscope {

namespace {

struct RecoveredFilesText
{
    Q_DECLARE_TR_FUNCTIONS(SavePath)
};

/// The file that a write to `path` would reach. Unlike a canonical path, it works for missing files and
/// dangling symbolic links.
QString resolvedPath(const QString &path)
{
    constexpr int maxLinks = 40;
    QFileInfo info(path);
    for (int links = 0; links < maxLinks && info.isSymLink() && !info.exists(); ++links)
        info.setFile(info.symLinkTarget());
    QString rest;
    while (!info.exists() && info.path() != info.filePath()) {
        rest.prepend(u'/' + info.fileName());
        info.setFile(info.path());
    }
    return QDir::cleanPath(realPath(info.filePath()) + rest);
}

QStringList protectedPaths(const SnapshotFacts &opened)
{
    const QLatin1String database("/snap/db");
    if (const QString end = QLatin1String("/member") + database;
        isSamePath(opened.path.right(end.size()), end) && !opened.isDataDirectory)
        return {opened.path.chopped(database.size())};
    if (!opened.isDataDirectory)
        return opened.loss ? QStringList{opened.path} : QStringList();
    QStringList paths{opened.path};
    for (const char *inside : {"member", "member/wal", "member/snap", "member/snap/db", "wal", "snap"})
        paths += opened.path + u'/' + QLatin1String(inside); // each may be a symlink to elsewhere
    return paths;
}

} // namespace

QString recoveredFilesRefusal(const SnapshotFacts &opened, const QString &path)
{
    const QString target = resolvedPath(path);
    for (const QString &kept : protectedPaths(opened)) {
        if (const QString real = realPath(kept);
            !real.isEmpty() && (isPathInside(target, real) || isPathInside(real, target)))
            return RecoveredFilesText::tr(
                       "Nothing was saved at %1, because that could change %2. Etcdscope never "
                       "writes into files that it recovers from. Choose another place.")
                .arg(QDir::toNativeSeparators(path), QDir::toNativeSeparators(kept));
    }
    return {};
}

QString SavedSnapshotText::summary(const WrittenSnapshot &written, const QString &path)
{
    return tr("%1 is saved and checked (%2). Keys: %3. Revision: %4. Leases: %5. Users: %6.")
        .arg(QDir::toNativeSeparators(path), formatSize(written.bytes), formatNumber(written.keys),
             formatNumber(written.revision), formatNumber(written.leases), formatNumber(written.users));
}

QStringList SavedSnapshotText::notes(const WrittenSnapshot &written, const SnapshotFacts &source,
                                     const MemberFiles *member)
{
    const std::optional<DatabaseLoss> &loss = source.loss;
    QStringList sentences;
    if (loss && !(member && member->areGapsFilled))
        sentences += tr("It is made from a damaged database, so keys may be missing.");
    if (written.isAuthenticationTurnedOff)
        sentences += tr("Authentication is disabled in it, because root could not sign in. Set the root "
                        "password and enable authentication before clients can reach the cluster.");
    else if (loss && !written.hasAuthentication && loss->damagedBuckets.contains("auth"))
        sentences +=
            tr("Authentication is disabled in it. Whether it was enabled on the member is not known.");
    if (loss && (loss->damagedBuckets.contains("authUsers") || loss->damagedBuckets.contains("authRoles")))
        sentences += tr("Users and roles may be missing.");
    if (!written.usersWithoutPassword.isEmpty())
        sentences += tr("These users need a new password: %1.")
                         .arg(QString::fromUtf8(written.usersWithoutPassword.join(", ")));
    if (written.keysWithoutLease > 0)
        sentences +=
            tr("Keys whose lease is lost will not expire (%1).").arg(formatNumber(written.keysWithoutLease));
    if (written.droppedAlarms > 0)
        sentences += tr("Alarms are omitted, so that the restored cluster accepts requests.");
    return sentences;
}

} // namespace etcdscope
