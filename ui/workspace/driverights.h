// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

/// Returns a warning if the drive ignores file permissions, as FAT does, so that other users can read a saved
/// file. Otherwise empty. `path` is the saved file, or the folder with the saved files.
[[nodiscard]] QString driveRightsWarning(const QString &path);

} // namespace etcdscope
