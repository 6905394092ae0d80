// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appdefinition.h"
#include "core/keys/index/keyindex.h"

// Recognizes apps by the names in an index, and by a few values. Nothing here does I/O.

namespace etcdscope {

/// A folder whose key names fit an AppShape. A sample value may still have to confirm the app.
struct AppCandidate
{
    AppInstallation installation = {};
    const AppShape *shape = nullptr;
    /// One of these keys must satisfy the shape's condition. Empty = the key names are proof enough.
    std::vector<QByteArray> samples = {};
    /// False if the AppShape has only wildcards, which most folders fit, and no sampled key has a lease.
    bool isLikely = true;

    [[nodiscard]] bool isProvenBy(const Entry &sample) const;
};

/// Returns the apps that `folder` could be the root of, in the order of the definitions. It checks only a few
/// rows on each level. The result is empty unless the index's separator is the slash.
[[nodiscard]] std::vector<AppCandidate> candidatesAt(const KeyIndex &index, DirectoryId folder,
                                                     const AppDefinitions &definitions);

/// Recognizes the apps in `entries`, which are in byte order, breadth first. A `maxFolders` above 0 limits
/// the folders visited, and a candidate that is not isLikely is then tried only in the first 200.
[[nodiscard]] QList<AppInstallation> recognizeApps(const std::vector<Entry> &entries,
                                                   const AppDefinitions &definitions, int maxFolders = 0);

/// Adds `found` and returns true, unless its folder already has an app or is inside a folder of the same app.
bool addInstallation(QList<AppInstallation> &installations, const AppInstallation &found);

} // namespace etcdscope
