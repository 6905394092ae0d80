// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/store/keystore.h"

#include <QByteArrayList>

#include <functional>

namespace etcdscope {

struct ObjectSource;

/// Lists `query.range` in pages of `query.limit` at one revision, and returns that revision. `take` gets each
/// non-empty page, and returns the next page's first key. `store` is borrowed until the call ends.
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

/// Lists keys without values, and skips the rest of a folder that fills a page. So the cost depends on the
/// number of folders, not of objects. Fails for the prefixes of several clusters, and for the v2 API.
[[nodiscard]] Call<ListedFolders> listFolders(KeyStore &store, const ObjectSource &source, FolderDepth depth);

} // namespace etcdscope
