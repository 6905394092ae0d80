// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QString>

namespace etcdscope {

class KeySpace;

// A folder of files has no head that says when it was exported, and it gets no file of ours. So the
// connection's preferences remember the position at which it was equal to the keys with a prefix. An import
// needs that to tell a key that has changed since from one whose file has.

void rememberFolder(KeySpace &keys, const QString &path, const QByteArray &prefix, Position position);
/// Invalid if it is not known.
[[nodiscard]] Position positionOfFolder(KeySpace &keys, const QString &path, const QByteArray &prefix);

} // namespace etcdscope
