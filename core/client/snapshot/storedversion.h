// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>

namespace etcdscope {

/// One put or deletion of a key in a snapshot file. The value stays in the file.
struct StoredVersion
{
    QByteArrayView key; ///< borrowed
    qint64 modRevision = 0;
    // All of these are 0 in a deletion.
    qint64 createRevision = 0;
    qint64 version = 0;
    qint64 lease = 0;
    qint64 valueOffset = 0;
    qint64 valueSize = 0;

    [[nodiscard]] bool isDelete() const { return version == 0; }
};

} // namespace etcdscope
