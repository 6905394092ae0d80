// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

/// What a file or a folder is, going by its content. The name only decides between formats of keys.
struct RecognisedFile
{
    enum class Kind {
        // These can be opened.
        Snapshot, ///< also a packed one, and any zip or tar
        DataDirectory,
        Keys,      ///< in any format that can be imported
        KeyFolder, ///< a file for each key
        Recording,
        ServerLog,
        Connections,             ///< exported by this program or another, or commands and variables
        EncryptionConfiguration, ///< of a Kubernetes API server
        // These can only be named.
        Packed,        ///< in a way that is not read, or damaged
        Script,        ///< an export as commands of etcdctl
        PlainOutput,   ///< of etcdctl
        WriteAheadLog, ///< outside of a data directory
        Certificate,   ///< or a key
        OtherFolder,   ///< with files of a write-ahead log, outside of a data directory
        Unknown,
        Missing,
        Unreadable,
    };

    Kind kind = Kind::Unknown;
    QString path = {}; ///< to read: for a part of a data directory, that directory
    qint64 size = 0;   ///< bytes, of that file
    QString detail =
        {}; ///< for Unreadable, the words of the operating system; for Packed, a packing that is not read
};

/// Reads the start of the file, and all of it only if it may hold connections. Blocks.
[[nodiscard]] RecognisedFile recogniseFile(const QString &path);

} // namespace etcdscope
