// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/appdefinition.h"
#include "core/keys/keyindex.h"

// Recognizes apps by the names in an index, and by a few values. Nothing here does I/O.

namespace etcdscope {

/// A folder whose names fit a shape.
struct AppCandidate
{
    AppInstallation installation = {};
    const AppShape *shape = nullptr;
    /// Keys of which one has to fulfill the shape's condition. None = the names are enough.
    std::vector<QByteArray> samples = {};
    /// Whether fixed names or a lease hint at the app. Otherwise most folders are such a candidate.
    bool isLikely = true;

    [[nodiscard]] bool isProvenBy(const Entry &sample) const;
};

/// Returns the candidates whose root is `folder`, in the order of the definitions. It looks at a few rows of
/// each level only. An index with another separator than the slash has none.
[[nodiscard]] std::vector<AppCandidate> candidatesAt(const KeyIndex &index, DirectoryId folder,
                                                     const AppDefinitions &definitions);

/// Returns all installations among entries that are in byte order. The time grows with their number.
/// With `maxFolders`, it tries only the top folders, and in most of them only the likely candidates.
[[nodiscard]] QList<AppInstallation> recognizeApps(const std::vector<Entry> &entries,
                                                   const AppDefinitions &definitions, int maxFolders = 0);

/// Adds `found` unless its folder has an app already, or lies in a folder of the same app. Returns whether it
/// did.
bool addInstallation(QList<AppInstallation> &installations, const AppInstallation &found);

} // namespace etcdscope
