// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>

namespace etcdscope {

/// CRC-32C (Castagnoli). `before` is the result for the bytes that precede these.
[[nodiscard]] quint32 crc32c(QByteArrayView bytes, quint32 before = 0);
/// The same without the processor's instruction, which crc32c() uses where there is one.
[[nodiscard]] quint32 portableCrc32c(QByteArrayView bytes, quint32 before = 0);

} // namespace etcdscope
