// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

/// The detected type of a file or folder. Names matter only for import formats and data directories.
struct RecognisedFile
{
    enum class Kind {
        // These can be opened.
        Snapshot, ///< also a compressed one, and any zip or tar
        DataDirectory,
        Keys,      ///< a file of keys, in any format that can be imported
        KeyFolder, ///< a folder with one file for each key
        Recording,
        ServerLog,
        Connections,             ///< a connections export of this or another program, or etcdctl commands
        EncryptionConfiguration, ///< of a Kubernetes API server
        // These cannot be opened. They are recognised so that a message can say what the file is.
        Packed,        ///< compressed in an unsupported format, or damaged
        Script,        ///< keys exported as etcdctl commands
        PlainOutput,   ///< etcdctl's plain text output
        WriteAheadLog, ///< a WAL segment outside a data directory
        Certificate,   ///< a certificate or a private key, in PEM
        OtherFolder,   ///< has WAL segments, but is not part of a data directory
        Unknown,
        Missing,
        Unreadable,
    };

    Kind kind = Kind::Unknown;
    QString path = {}; ///< what to open; if the user chose a part of a data directory, that directory
    qint64 size = 0;
    QString detail = {}; ///< Unreadable: the system's error text. Packed: the unsupported format.
};

/// Reads the start of the file, and all of it only if it may hold connections. Blocks.
[[nodiscard]] RecognisedFile recogniseFile(const QString &path);

} // namespace etcdscope
