// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/keyreader.h"

#include <QByteArray>
#include <QString>

#include <memory>

namespace etcdscope {

/// Returns a reader with one key for each regular file below `path`, in byte order. The keys are relative
/// (`a/b`), and the values are the files' exact bytes. Links, pipes, devices and anything called `.git` are
/// skipped and listed in ImportFacts::skipped.
[[nodiscard]] std::unique_ptr<KeyReader> folderReader(const QString &path, const ImportChoice &choice);

/// Returns a fingerprint that changes when any file outside `.git` changes. It blocks, and checks each file.
[[nodiscard]] QByteArray folderStamp(const QString &path);

} // namespace etcdscope
