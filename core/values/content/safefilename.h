// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/files/filepaths.h"

#include <QByteArrayView>
#include <QString>

namespace etcdscope {

/// Suggests a file name for the value of `key`: the key's last segment that is not empty. Characters that
/// some file system refuses become '_'. The name is not hidden and has at most 100 characters. If nothing is
/// left, it is "value". On Windows, the name of a device gets a '_' before it.
[[nodiscard]] QString safeFileName(QByteArrayView key, char separator, PathRules rules = systemPathRules);

} // namespace etcdscope
