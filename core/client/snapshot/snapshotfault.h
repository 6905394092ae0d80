// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

namespace etcdscope {

/// Why a file cannot be opened as a snapshot.
struct SnapshotFault
{
    enum class Kind {
        Missing,
        Unreadable, ///< `detail` has the words of the operating system
        NotAFile,   ///< a folder, a pipe or a device
        Locked,     ///< a running etcd has the file open
        NoDatabase, ///< no bbolt file
        NotOfEtcd,  ///< a bbolt file of another program
        Truncated,
        Damaged,
        Changed, ///< somebody wrote to the file while it was read
        Cancelled,

        // Only of packed files. The last two also of a snapshot that is received into a ScratchFile.
        NoneInside,    ///< `files` are what it has instead
        SeveralInside, ///< `files` are the databases
        Encrypted,
        UnknownPacking, ///< a method of compression that is not read here, which `detail` names
        NoSpace,        ///< in the folder that `detail` names
        NotUnpacked,    ///< `detail` has a folder and the words of the operating system
    };

    enum class Content { Unknown, Empty, Sqlite };

    Kind kind = Kind::Damaged;
    QString detail = {};    ///< technical and untranslated; never has contents of the file
    QStringList files = {}; ///< the first few of `fileCount`, as the archive names them
    qint64 fileCount = 0;
    qint64 neededBytes = -1; ///< for NoSpace; -1 = only known to be more than there is room for
    qint64 freeBytes = 0;
    bool isBeyondSalvage = false;       ///< a packed file that is Truncated or Damaged before anything of use
    Content content = Content::Unknown; ///< for NoDatabase: what the file is instead
};

} // namespace etcdscope
