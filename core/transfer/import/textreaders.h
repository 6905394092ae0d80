// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/keyreader.h"

#include <QByteArrayView>
#include <QString>

#include <memory>
#include <optional>

namespace etcdscope {

// The readers of the text formats that are not JSON. docs/file-formats.md has their rules. None reads before
// its first next(), and none looks for a key that stands twice.

/// With any separator. Memory does not grow with the file.
[[nodiscard]] std::unique_ptr<KeyReader> csvReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> yamlReader(const QString &path, const ImportChoice &choice);
/// Where ImportChoice::format is not set and there is no certainSettingsFormat(), these two fail at a line
/// that the other would read differently. So pass the user's choice, not the recognised format.
[[nodiscard]] std::unique_ptr<KeyReader> envReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> propertiesReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> tomlReader(const QString &path, const ImportChoice &choice);
[[nodiscard]] std::unique_ptr<KeyReader> iniReader(const QString &path, const ImportChoice &choice);
/// etcd-workbench's `.ewkv`.
[[nodiscard]] std::unique_ptr<KeyReader> workbenchReader(const QString &path, const ImportChoice &choice);
/// Reads `etcdctl put` commands, and runs nothing.
[[nodiscard]] std::unique_ptr<KeyReader> putCommandReader(const QString &path, const ImportChoice &choice);

/// Whether the text is a list of commands with `etcdctl put` among them. For the arguments, see
/// recogniseTextFormat().
[[nodiscard]] bool hasEtcdctlCommands(QByteArrayView start, const QString &fileName);
/// The format of a file that is not JSON: one of the above, or EtcdctlPlain for etcdctl's `simple` and
/// `fields` outputs. `start` is its first 64 KiB or so, in UTF-8, with any line ends. `fileName` has no
/// ending of a packing; it decides only between formats that the content fits.
[[nodiscard]] std::optional<ImportFormat> recogniseTextFormat(QByteArrayView start, const QString &fileName);
/// Env or Properties, where the name or the content leaves no doubt between these two.
[[nodiscard]] std::optional<ImportFormat> certainSettingsFormat(QByteArrayView start,
                                                                const QString &fileName);
/// The name of the file without its folder, and without `.gz` or `.zst`.
[[nodiscard]] QString unpackedName(const QString &path);

} // namespace etcdscope
