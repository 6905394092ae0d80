// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/console.h"
#include "core/base/result.h"

#include <QByteArrayView>
#include <QString>

#include <cstdio>

namespace etcdscope {

/// Prints to stdout or stderr. A file or a pipe gets UTF-8, with the line ends of `text`. A console of
/// Windows gets the right characters whatever its code page.
void printText(std::FILE *stream, const QString &text);

[[nodiscard]] bool isOutputAFile();
/// Blocks until all is written. With empty `bytes`, it only checks whether the pipe is still open. For a
/// Windows console, `bytes` must be complete UTF-8 characters.
[[nodiscard]] Result<Console::Reader> writeToStandardOutput(QByteArrayView bytes);

[[nodiscard]] bool canShowProgressLine();
/// Overwrites the progress line on stderr. An empty text clears it. Requires canShowProgressLine().
void showProgressLine(const QString &text);

} // namespace etcdscope
