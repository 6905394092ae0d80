// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/transfer/import/keyreader.h"

#include <QByteArray>
#include <QString>

#include <memory>
#include <optional>

namespace etcdscope {

/// Detects the format from `start`, about the first 64 KiB of the file in UTF-8, as TextInput returns them.
/// The file name counts only where the content is inconclusive.
[[nodiscard]] std::optional<ImportFormat> recogniseFormat(const QByteArray &start, const QString &path);

/// EtcdctlPuts, Env or Properties if the text of the clipboard is one of these. Any other text is more likely
/// a value or a path than a list of keys.
[[nodiscard]] std::optional<ImportFormat> formatOfPastedKeys(const QByteArray &text);

/// The reader for a file or a folder, in the chosen format or else the recognised one. If there is no such
/// format, the first next() fails with the cause. It blocks, and reads the start of the file.
[[nodiscard]] std::unique_ptr<KeyReader> openKeyReader(const QString &path, ImportChoice choice,
                                                       const StopToken &stop = {});

} // namespace etcdscope
