// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/keyreader.h"

#include <QByteArray>
#include <QString>

#include <memory>
#include <optional>
#include <variant>

namespace etcdscope {

/// The path of a file, or its bytes.
using JsonOrigin = std::variant<QString, QByteArray>;

/// The reader of a format that is JSON; null for another. docs/file-formats.md has their rules. Memory does
/// not grow with the file. None reads before its first next(), and none looks for a key that stands twice.
[[nodiscard]] std::unique_ptr<KeyReader> jsonReader(ImportFormat format, const JsonOrigin &origin,
                                                    const ImportChoice &choice);

struct JsonRecognition
{
    ImportFormat format = ImportFormat::Json;
    bool isWellFormed = false; ///< as far as the text goes; otherwise it may be YAML or a table
};

/// Nothing unless the text begins like an object or an array, perhaps after comments. `start` is the first
/// 64 KiB or so of a file, in UTF-8.
[[nodiscard]] std::optional<JsonRecognition> recogniseJson(const QByteArray &start);

} // namespace etcdscope
