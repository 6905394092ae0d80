// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QIODevice>
#include <QString>

#include <functional>

class QFile;
class QFileDevice;

// Windows refuses to remove, rename and sometimes to open a file that another program, such as a virus
// scanner, has open. So on Windows these functions retry for up to two seconds. Elsewhere they try once.
// Errors are of kind Local, and their detail is the reason, without the path.

namespace etcdscope {

[[nodiscard]] bool openFile(QFile &file, QIODevice::OpenMode mode);

/// False also if there is no such file.
bool removeFile(const QString &path);

/// Fails if `newPath` exists. Both paths must be in the same folder.
[[nodiscard]] Result<void> renameFile(const QString &path, const QString &newPath);

/// For a writer that does not tell why it failed, such as QSettings. On Windows, `attempt` is repeated for up
/// to half a second while it returns false. Returns its last answer.
bool retryFileAccess(const std::function<bool()> &attempt);

/// Waits until all that was written to an unbuffered file is on the disk.
[[nodiscard]] Result<void> synchronizeFile(QFileDevice &file);

/// Syncs the file's parent folder, so that a new or renamed file survives a power failure.
void synchronizeFolderOf(const QString &path);

/// Whether writing failed because the disk or a quota is full, or the file is too large for the disk.
[[nodiscard]] bool meansFullDisk(const Error &error);

} // namespace etcdscope
