// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profilestore.h"

namespace etcdscope {

/// Of a file of connections, ours or another program's, in bytes.
constexpr qint64 maxConnectionsFileSize = 16 << 20;

/// The etcd connections in the export of another program: dbx, etcd-workbench, TableCraft or TablePro.
/// Passwords, keys and commands in the export are not read.
struct ForeignConnections
{
    QList<Profile> profiles; ///< the id of a profile follows from its fields, so a second import adds nothing
    QList<ProfileStore::Imported::Note> notes;

    /// std::nullopt when the bytes are no such export.
    [[nodiscard]] static std::optional<ForeignConnections> read(const QByteArray &bytes);
};

/// Whether the bytes are an export of dbx that needs its passphrase.
[[nodiscard]] bool isEncryptedExport(const QByteArray &bytes);
/// Returns the export inside. It has passwords, so it must stay in memory. An error of kind Unauthenticated
/// means a wrong passphrase or a damaged file. Takes some 50 milliseconds: call it on a worker thread.
[[nodiscard]] Result<QByteArray> decryptedExport(const QByteArray &bytes, const QString &passphrase);

} // namespace etcdscope
