// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>

namespace etcdscope {

/// CRC-32C (Castagnoli). To continue a checksum, pass the CRC of the preceding bytes as `before`.
[[nodiscard]] quint32 crc32c(QByteArrayView bytes, quint32 before = 0);
/// CRC-32C in software. crc32c() falls back to it if the processor has no CRC instruction.
[[nodiscard]] quint32 portableCrc32c(QByteArrayView bytes, quint32 before = 0);

} // namespace etcdscope
