// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QRandomGenerator>

namespace etcdscope {

/// Returns the bytes with one to three random changes. Sometimes they are also cut short.
[[nodiscard]] inline QByteArray mutatedBytes(QByteArray bytes, QRandomGenerator &random)
{
    for (int left = 1 + random.bounded(3); left > 0 && !bytes.isEmpty(); --left) {
        const qsizetype at = random.bounded(bytes.size());
        switch (random.bounded(7)) {
        case 0:
            bytes.remove(at, 1 + random.bounded(8));
            break;
        case 1:
            bytes.insert(at, bytes.mid(random.bounded(bytes.size()), random.bounded(24)));
            break;
        case 2:
            bytes.replace(at, 4, QByteArray(4, random.bounded(2) ? '\xff' : '\0'));
            break;
        case 3:
            bytes[at] = char(bytes[at] + random.bounded(9) - 4);
            break;
        case 4:
            bytes.insert(at, char(random.bounded(256)));
            break;
        default:
            bytes[at] = char(random.bounded(256));
        }
    }
    bytes.truncate(random.bounded(20) == 0 ? random.bounded(bytes.size() + 1) : bytes.size());
    bytes.squeeze(); // so that a sanitizer sees a read beyond the end
    return bytes;
}

} // namespace etcdscope
