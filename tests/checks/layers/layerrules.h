// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

namespace etcdscope {

/// Reads app/, core/ and ui/ below `root` and returns one line for every breach of the rules of the house, as
/// "file: what": who may include and link whom (app -> ui -> core, the order of the rooms inside core, the
/// order of pages), also through the headers in between; no circle among the folders of the Keys modules;
/// protobuf in the rooms of the v3 API alone, what core does without (GUI, translation, singletons, nested
/// event loops), message boxes, texts that a window would take for HTML, and pages that lay themselves out.
[[nodiscard]] QStringList layerBreaches(const QString &root);

} // namespace etcdscope
