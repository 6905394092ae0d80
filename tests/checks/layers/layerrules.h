// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

namespace etcdscope {

/// Reads app/, core/ and ui/ below `root`, and returns one line for every breach of the rules, as "file:
/// what". The rules are the order of the folders, that a module includes only from its USES, and who may come
/// to the APIs and to protobuf, also through headers. They forbid circles among modules and among the folders
/// of ui/keys, what core does without (GUI, translation, singletons), nested event loops, message boxes,
/// texts that a window would take for HTML, and pages that lay themselves out.
[[nodiscard]] QStringList layerBreaches(const QString &root);

} // namespace etcdscope
