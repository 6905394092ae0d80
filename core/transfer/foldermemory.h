// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QString>

namespace etcdscope {

class KeySpace;

// Saves in the connection's preferences that the folder `path` was equal to the keys below `prefix` at
// `position`. An import needs this to tell whether a key or its file has changed since. Unlike an exported
// file, a folder has no header for the position, and we add no file of our own to it.

void rememberFolder(KeySpace &keys, const QString &path, const QByteArray &prefix, Position position);
/// The position that rememberFolder() has saved; invalid if there is none.
[[nodiscard]] Position positionOfFolder(KeySpace &keys, const QString &path, const QByteArray &prefix);

} // namespace etcdscope
