// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>

namespace etcdscope {

/// Returns the index of the last `byte`, or -1 when there is none. Qt 6.8 itself searches one byte too many
/// in an empty view: in the first 0 bytes of "/a" it finds a '/' at 0.
[[nodiscard]] inline qsizetype lastIndexOf(QByteArrayView bytes, char byte)
{
    return bytes.isEmpty() ? -1 : bytes.lastIndexOf(byte);
}

} // namespace etcdscope
