// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QString>

#ifdef Q_OS_WIN

#include <functional>
#include <string>

struct _SECURITY_ATTRIBUTES;

namespace etcdscope {

/// The limit for one ReadFile() or WriteFile(). Larger ones can fail with ERROR_NO_SYSTEM_RESOURCES.
constexpr qint64 maxBytesPerCall = qint64(16) * 1024 * 1024;

/// Makes a path absolute and prefixes `\\?\`, so that Win32 functions accept more than 260 characters.
[[nodiscard]] std::wstring widePath(const QString &path);

[[nodiscard]] bool isOnNetworkDrive(const QString &path);

/// Security attributes that restrict a new file or pipe to the current user; see owneronly.h. The handle is
/// not inherited. The pointer stays valid until the program ends. If the user's SID is unknown, the DACL is
/// empty and admits nobody. Pass `path` if the file may be on a network drive.
[[nodiscard]] _SECURITY_ATTRIBUTES *ownerOnlyFileAttributes(const QString &path = {});
/// Like ownerOnlyFileAttributes(), for a folder. New files in the folder inherit its DACL.
[[nodiscard]] _SECURITY_ATTRIBUTES *ownerOnlyFolderAttributes(const QString &path = {});

/// Repeats `attempt` for up to two seconds while it fails because the file is in use; see fileaccess.h.
/// `attempt` returns whether it succeeded, and sets GetLastError(). Returns the last error, or ERROR_SUCCESS.
[[nodiscard]] unsigned long retryWhileInUse(const std::function<bool()> &attempt);

[[nodiscard]] Result<void> flushToDisk(void *handle);

} // namespace etcdscope

#endif
