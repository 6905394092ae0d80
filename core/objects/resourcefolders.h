// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/store/keystore.h"

#include <QByteArrayList>

#include <functional>

namespace etcdscope {

struct ObjectSource;

/// Lists `query.range` in pages of `query.limit`, all at one revision, which is the answer. `take` gets each
/// page that has entries, and answers the key at which the next one begins. `store` is borrowed until the
/// call ends.
[[nodiscard]] Call<Position> forEachPage(KeyStore &store, const ListQuery &query,
                                         std::function<Call<QByteArray>(EntryBatch)> take);

struct ListedFolders
{
    QByteArrayList names = {}; ///< in byte order
    Position at = {};
};

enum class FolderDepth {
    Resources,  ///< the folders that may have namespaces: "/registry/pods/"
    Namespaces, ///< the names of the namespaces that exist or have objects
};

/// Reads names alone, and leaps over the rest of a folder that fills a page. So the cost follows the number
/// of folders, and not that of objects. Fails for the prefixes of several clusters, and for the v2 API.
[[nodiscard]] Call<ListedFolders> listFolders(KeyStore &store, const ObjectSource &source, FolderDepth depth);

} // namespace etcdscope
