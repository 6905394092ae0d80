// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

namespace etcdscope {

// PowerShell 5.1 and 7.3 pass some arguments to a program in different ways, and a pipe re-encodes its text
// and adds line ends. These functions generate only code that behaves the same in all versions.

/// Whether powerShellWord() can pass exactly these bytes to a program. False for empty, long or unprintable
/// text, for "--%", for text with a double quote, and for text with both a space and a final backslash.
[[nodiscard]] bool isPowerShellArgument(QByteArrayView bytes);
/// Returns the text as one argument of a program, quoted if needed. If isPowerShellArgument() is false,
/// returns an expression that stops the command with an error message.
[[nodiscard]] QString powerShellWord(const QString &text);
/// Returns an expression, for use inside double quotes, that gives the environment variable `name`. If the
/// variable is empty, the expression throws "Set $env:NAME to CONTENT".
[[nodiscard]] QString powerShellVariable(const QString &name, const char *content);
/// Returns the beginning of a pipe, up to its "|", that feeds these lines to a program. Each byte outside of
/// ASCII becomes `\xNN`, as in a literal of Go. The program gets LF or CR LF after each line.
[[nodiscard]] QString powerShellInput(const QString &lines);
/// Return the statements to put before and after commands that use powerShellInput(). Between the two, pipes
/// send ASCII without a byte order mark. Neither has a line end.
[[nodiscard]] QString powerShellPipeSetup();
[[nodiscard]] QString powerShellPipeReset();
/// Returns a command that runs `pipeline` in cmd or sh, whose pipes pass bytes unchanged, unlike those of
/// PowerShell. `pipeline` must not contain quotes.
[[nodiscard]] QString powerShellBytePipe(const QString &pipeline);
/// Returns "curl.exe" on Windows, because plain `curl` is an alias of another command in PowerShell 5.1.
[[nodiscard]] QString powerShellCurl();
/// An expression that asks for a password without showing it.
[[nodiscard]] QString powerShellPassword();

[[nodiscard]] QByteArray asciiEscaped(QByteArrayView text);

} // namespace etcdscope
