// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QIODevice>
#include <QString>

class QFile;

// Files and folders that only their owner can read. On Linux their mode is 0600 or 0700. On Windows their
// DACL names only the current user and inherits nothing; a folder passes it on to new files. Qt cannot do
// that: its setPermissions() only sets the read-only attribute there. On a drive without permissions, such as
// FAT, the files are created unprotected. All functions block, and may be called on any thread.

namespace etcdscope {

/// Creates an owner-only folder. Missing parents get the usual permissions. An existing folder is unchanged.
[[nodiscard]] bool makeOwnerOnlyFolder(const QString &path);

/// Opens `file`, which has its name already, as QFile::open() does. If that creates the file, only its owner
/// can read it, from the first moment on. The detail of an error is the reason, without the path.
[[nodiscard]] Result<void> openOwnerOnly(QFile &file, QIODevice::OpenMode mode);

/// Removes the permissions of everybody but the owner from an existing file or folder. Handles that are
/// already open stay usable, and the contents of a folder keep their permissions.
bool restrictToOwner(const QString &path);

/// Whether the permissions of a file or folder keep all other users from reading it. The system and its
/// administrators do not count. False for a missing file, and on a Windows drive without permissions.
[[nodiscard]] bool isOwnerOnly(const QString &path);

/// $XDG_RUNTIME_DIR, which the system empties at logout. Empty if there is none, or others can read it.
[[nodiscard]] QString runtimeFolder();

/// Whether a file that was saved as owner-only is readable by others, because its drive ignores permissions.
/// `path` is the saved file, or the folder with the saved files. Always false except on Windows.
[[nodiscard]] bool driveIgnoresRights(const QString &path);

} // namespace etcdscope
