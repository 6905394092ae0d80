// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/definitionparser.h"

namespace etcdscope {

/// The built-in definitions, from resources/apps.
[[nodiscard]] const AppDefinitions &builtInDefinitions();

struct DefinitionFiles
{
    static constexpr qint64 maxBytes = qint64(256) * 1024; ///< the size limit for one file
    static constexpr qsizetype maxFiles = 100;

    /// The user's definitions, sorted by file name, then the built-in ones that they do not replace by name.
    AppDefinitions definitions = {};
    QList<DefinitionError> errors = {}; ///< why files were skipped
};

/// Reads the files of `folder` that end with .yaml or .yml. A missing folder has none. Blocks.
[[nodiscard]] DefinitionFiles readDefinitionFiles(const QString &folder);

} // namespace etcdscope
