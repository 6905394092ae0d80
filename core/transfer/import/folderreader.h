// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/keyreader.h"

#include <QByteArray>
#include <QString>

#include <memory>

namespace etcdscope {

/// Gives a key for each regular file below `path`, in byte order of the keys, with the file's exact bytes.
/// The keys are relative (`a/b`), and the prefix of the folder is empty. Whatever is called `.git`, links,
/// pipes and devices are passed over and listed in ImportFacts::skipped, which is complete with the last key.
[[nodiscard]] std::unique_ptr<KeyReader> folderReader(const QString &path, const ImportChoice &choice);

/// Changes when any file of the folder does, except below `.git`. It blocks, and looks at every file.
[[nodiscard]] QByteArray folderStamp(const QString &path);

} // namespace etcdscope
