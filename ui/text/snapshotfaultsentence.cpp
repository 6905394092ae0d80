// SPDX-License-Identifier: Apache-2.0
#include "ui/text/snapshotfaultsentence.h"

#include "core/base/printable.h"
#include "core/client/snapshot/scratchfile.h"
#include "ui/text/format.h"

#include <QCoreApplication>
#include <QStringList>

namespace etcdscope {

namespace {

struct SnapshotFaultText
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::FileOpener)
};

/// Lists the files in an archive. The names are untrusted: each is escaped, and a long one keeps its end.
QString filesInside(const SnapshotFault &fault)
{
    constexpr qsizetype longest = 60;
    QStringList names;
    for (const QString &file : fault.files) {
        const QString name = printable(file.toUtf8());
        names += name.size() <= longest ? name : QChar(0x2026) + name.last(longest - 1);
    }
    const QString list = names.join(SnapshotFaultText::tr(", "));
    const auto more = int(fault.fileCount - names.size());
    return more == 0 ? list : SnapshotFaultText::tr("%1, and %n more", "files", more).arg(list);
}

QString noSpaceSentence(const SnapshotFault &fault, const QString &name)
{
    const QString free = formatSize(fault.freeBytes);
    const QString lack = fault.neededBytes < 0
                             ? SnapshotFaultText::tr("Decompressed, %1 needs more than the %2 free in %3.",
                                                     "a file, a size, a folder")
                                   .arg(name, free, fault.detail)
                             : SnapshotFaultText::tr("Decompressed, %1 needs %2, but only %3 are free in %4.",
                                                     "a file, two sizes, a folder")
                                   .arg(name, formatSize(fault.neededBytes), free, fault.detail);
    return lack + u' ' +
           SnapshotFaultText::tr(
               "Etcdscope leaves %1 free. Free up space, or set TMPDIR to a folder on a larger disk.")
               .arg(formatSize(ScratchFile::usualReserve));
}

} // namespace

QString faultSentence(const SnapshotFault &fault, const QString &name)
{
    switch (fault.kind) {
    case SnapshotFault::Kind::Missing:
        return SnapshotFaultText::tr("The file %1 does not exist.").arg(name);
    case SnapshotFault::Kind::Unreadable:
        return SnapshotFaultText::tr("%1 cannot be read: %2.").arg(name, fault.detail);
    case SnapshotFault::Kind::NotAFile:
        return SnapshotFaultText::tr(
                   "%1 is neither a file nor an etcd 3 data directory (with member/snap or member/wal).")
            .arg(name);
    case SnapshotFault::Kind::Locked:
        return SnapshotFaultText::tr(
                   "A running etcd has locked %1. Open its data directory instead, or save a "
                   "snapshot of it and open that.")
            .arg(name);
    case SnapshotFault::Kind::NoDatabase:
        if (fault.content == SnapshotFault::Content::Empty)
            return SnapshotFaultText::tr("%1 is an empty file.").arg(name);
        if (fault.content == SnapshotFault::Content::Sqlite)
            return SnapshotFaultText::tr("%1 is an SQLite database, not an etcd snapshot.").arg(name);
        return SnapshotFaultText::tr("%1 is not an etcd 3 snapshot. If it is compressed, extract it first.")
            .arg(name);
    case SnapshotFault::Kind::NotOfEtcd:
        return SnapshotFaultText::tr("%1 is a bbolt database, but not an etcd database.").arg(name);
    case SnapshotFault::Kind::Truncated:
        return SnapshotFaultText::tr("%1 is incomplete: the end of the file is missing.").arg(name);
    case SnapshotFault::Kind::Changed:
        return SnapshotFaultText::tr("%1 changed while it was read. Open it again when it is complete.")
            .arg(name);
    case SnapshotFault::Kind::NoneInside:
        if (fault.files.isEmpty())
            return SnapshotFaultText::tr("%1 contains no etcd 3 snapshot.").arg(name);
        return SnapshotFaultText::tr("%1 contains no etcd 3 snapshot, only %2.", "an archive, files")
            .arg(name, filesInside(fault));
    case SnapshotFault::Kind::SeveralInside:
        return SnapshotFaultText::tr(
                   "%1 contains several databases: %2. Open one of them. If it is in an archive, "
                   "unpack it first.")
            .arg(name, filesInside(fault));
    case SnapshotFault::Kind::Encrypted:
        return SnapshotFaultText::tr("%1 is encrypted. Unpack it with its password, and open the snapshot.")
            .arg(name);
    case SnapshotFault::Kind::UnknownPacking:
        return SnapshotFaultText::tr("%1 uses an unsupported compression. Extract it first.").arg(name);
    case SnapshotFault::Kind::NoSpace:
        return noSpaceSentence(fault, name);
    case SnapshotFault::Kind::NotUnpacked:
        return SnapshotFaultText::tr("%1 cannot be unpacked into %2.", "a file; a folder and why")
            .arg(name, fault.detail);
    case SnapshotFault::Kind::Damaged:
    case SnapshotFault::Kind::Cancelled: // never shown, because nobody waits for a cancelled open
        break;
    }
    return SnapshotFaultText::tr("%1 is damaged and cannot be opened.").arg(name);
}

} // namespace etcdscope
