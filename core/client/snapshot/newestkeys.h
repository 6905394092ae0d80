// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QString>

namespace etcdscope {

/// Returns up to 200 of the keys that were written last to a snapshot, sorted by name. It reads only the
/// newest pages, so it is quick for a file of any size. Each key exists at the snapshot's last revision.
///
/// Empty if the file is packed or no database, or if those pages are damaged. Call it on a worker.
[[nodiscard]] QByteArrayList newestKeysOfSnapshot(const QString &path);

} // namespace etcdscope
