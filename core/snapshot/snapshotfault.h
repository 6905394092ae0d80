// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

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
    };

    Kind kind = Kind::Damaged;
    QString detail = {}; ///< technical and untranslated; never has contents of the file
};

} // namespace etcdscope
