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
// at its first next(), and does not check for duplicate keys. `choice.format` must be set.

/// Reads CSV with any separator. Memory use does not grow with the file.
[[nodiscard]] std::unique_ptr<KeyReader> csvReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> yamlReader(const QString &path, const ImportChoice &choice);
/// Reads .env or .properties. Unless the user has chosen the format or certainSettingsFormat() can decide, it
/// fails at the first line that the two read differently.
[[nodiscard]] std::unique_ptr<KeyReader> settingsReader(const QString &path, const ImportChoice &choice,
                                                        bool isChosen);
/// Reads TOML or INI.
[[nodiscard]] std::unique_ptr<KeyReader> sectionsReader(const QString &path, const ImportChoice &choice);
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
