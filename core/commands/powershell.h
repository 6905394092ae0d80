// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QString>

namespace etcdscope {

// PowerShell 5.1 and 7.3 pass some arguments to a program in different ways, and a pipe recodes its text and
// adds line ends. These functions use only what all versions do alike.

/// Whether a program gets exactly these bytes from powerShellWord(). It does not for an empty argument, a
/// double quote, a blank together with a backslash at the end, "--%", bytes that are no text, or a long text.
[[nodiscard]] bool isPowerShellArgument(QByteArrayView bytes);
/// Returns a text as one argument of a program, quoted if needed. Unless isPowerShellArgument(), it returns
/// an expression that stops the command and says why.
[[nodiscard]] QString powerShellWord(const QString &text);
/// For use between double quotes: the value of an environment variable. While the variable is empty, the
/// command stops and asks for `content`.
[[nodiscard]] QString powerShellVariable(const QString &name, const char *content);
/// Returns the beginning of a pipe, up to its "|", that feeds these lines to a program. Each byte outside of
/// ASCII becomes `\xNN`, as in a literal of Go. The program gets LF or CR LF after each line.
[[nodiscard]] QString powerShellInput(const QString &lines);
/// The statements before and after commands with powerShellInput(), without a line end. Between them, a pipe
/// sends ASCII without a byte order mark.
[[nodiscard]] QString powerShellPipeSetup();
[[nodiscard]] QString powerShellPipeReset();
/// Returns a command that runs `pipeline`, which has no quotes, in the system's own shell. That shell passes
/// the bytes on as they are.
[[nodiscard]] QString powerShellBytePipe(const QString &pipeline);
/// The name of curl. In PowerShell 5.1, plain `curl` is another command.
[[nodiscard]] QString powerShellCurl();
/// An expression that asks for a password without showing it.
[[nodiscard]] QString powerShellPassword();

/// Returns the text with `\xNN` for each byte outside of ASCII.
[[nodiscard]] QByteArray asciiEscaped(QByteArrayView text);

} // namespace etcdscope
