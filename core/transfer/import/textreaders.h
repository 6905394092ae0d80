// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/keyreader.h"

#include <QByteArrayView>
#include <QString>

#include <memory>
#include <optional>

namespace etcdscope {

struct ShellFault;

// The readers for text formats other than JSON; docs/file-formats.md has their rules. A reader opens the file
// at its first next(), and does not check for duplicate keys.

/// Reads CSV with any separator. Memory use does not grow with the file.
[[nodiscard]] std::unique_ptr<KeyReader> csvReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> yamlReader(const QString &path, const ImportChoice &choice);
/// If ImportChoice::format is not set and certainSettingsFormat() cannot decide, these two readers fail at
/// the first line that .env and .properties read differently. So `choice.format` must be the user's choice,
/// not the detected format.
[[nodiscard]] std::unique_ptr<KeyReader> envReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> propertiesReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> tomlReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> iniReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> workbenchReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] ImportFault importFaultOf(const ShellFault &fault);
/// Reads `etcdctl put` commands, and runs nothing.
[[nodiscard]] std::unique_ptr<KeyReader> putCommandReader(const QString &path, const ImportChoice &choice);

/// Whether the text is a list of commands with `etcdctl put` among them. For the arguments, see
/// recogniseTextFormat().
[[nodiscard]] bool hasEtcdctlCommands(QByteArrayView start, const QString &fileName);
/// Detects the format of a file that is not JSON. The result is EtcdctlPlain for etcdctl's `simple` and
/// `fields` outputs. `start` is about the first 64 KiB, in UTF-8, with any line ends. `fileName` comes from
/// unpackedName(), and counts only where the content is inconclusive.
[[nodiscard]] std::optional<ImportFormat> recogniseTextFormat(QByteArrayView start, const QString &fileName);
/// The format, other than JSON, that the extension names.
[[nodiscard]] std::optional<ImportFormat> formatNamedBy(const QString &fileName);
/// Returns Env or Properties if the file name or the content clearly tells which of the two it is.
[[nodiscard]] std::optional<ImportFormat> certainSettingsFormat(QByteArrayView start,
                                                                const QString &fileName);
/// The name of the file without its folder, and without `.gz` or `.zst`.
[[nodiscard]] QString unpackedName(const QString &path);

} // namespace etcdscope
