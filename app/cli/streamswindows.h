// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QtGlobal>

#include <cstdio>

#ifdef Q_OS_WIN
namespace etcdscope {

/// The current handle of stdin, stdout or stderr. The C runtime only knows the handles from process start.
[[nodiscard]] Qt::HANDLE streamHandle(std::FILE *stream);

/// Opens CONIN$ or CONOUT$. The caller closes the handle. Null if the process has no console.
[[nodiscard]] Qt::HANDLE openConsole(const wchar_t *name);

/// Writes UTF-16, so that the console's code page neither matters nor has to be changed.
bool writeToConsole(Qt::HANDLE console, QString text);

} // namespace etcdscope
#endif
