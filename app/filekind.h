// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

namespace etcdscope {

/// What a file or a folder is, going by its content and never by its name.
struct RecognisedFile
{
    enum class Kind {
        // These can be opened.
        Snapshot,
        DataDirectory,
        Export,
        Recording,
        Connections, ///< of this program or another
        // These can only be named.
        Packed,
        DecodedExport, ///< YAML, or an etcdctl script
        WriteAheadLog,
        ServerLog,
        Certificate, ///< or a key
        OtherFolder,
        Unknown,
        Missing,
        Unreadable,
    };

    Kind kind = Kind::Unknown;
    QString path = {};       ///< of the file to read: for a data directory, its database
    qint64 size = 0;         ///< bytes, of that file
    QByteArray content = {}; ///< only of Connections; it may have passwords
    QString detail = {};     ///< for Unreadable, the words of the operating system
};

/// Reads the start of the file, and all of it only if it may hold connections. Blocks.
[[nodiscard]] RecognisedFile recogniseFile(const QString &path);

} // namespace etcdscope
