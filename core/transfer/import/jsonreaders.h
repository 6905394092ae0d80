// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/keyreader.h"

#include <QByteArray>
#include <QString>

#include <memory>
#include <optional>

namespace etcdscope {

/// Returns the reader for a JSON format (see docs/file-formats.md), or null for another format. Memory use
/// does not grow with the file. A reader opens the file at its first next(), and does not detect duplicates.
[[nodiscard]] std::unique_ptr<KeyReader> jsonReader(const QString &path, const ImportChoice &choice);

struct JsonRecognition
{
    ImportFormat format = ImportFormat::Json;
    bool isWellFormed = false; ///< `start` is valid JSON up to its end; if not, the file may be YAML or CSV
};

/// Detects the JSON format from `start`, about the first 64 KiB of a file in UTF-8. Returns std::nullopt
/// unless the text begins like an object or an array, perhaps after comments.
[[nodiscard]] std::optional<JsonRecognition> recogniseJson(const QByteArray &start);

} // namespace etcdscope
