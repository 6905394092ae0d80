// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>
#include <QString>

namespace etcdscope {

/// Whether the bytes are text that reaches a shell as it is when it is pasted between quotes.
[[nodiscard]] bool isPasteable(QByteArrayView bytes);
/// Returns shell commands that print the bytes, one a line.
[[nodiscard]] QString printfs(QByteArrayView bytes);
/// Returns a text as one word for a POSIX shell, quoted if needed. Line ends at its end are lost.
[[nodiscard]] QString shellWord(const QString &text);
/// The same for bytes without a NUL. A long word goes on in the next line, even if it needs no quotes.
[[nodiscard]] QString shellBytes(QByteArrayView bytes);

/// Returns a string literal of Go with exactly these bytes. It has no invisible characters: a line break is
/// `\n`.
[[nodiscard]] QString goLiteral(QByteArrayView bytes);
/// The same as a bytes literal of Python.
[[nodiscard]] QString pythonLiteral(QByteArrayView bytes);
/// A literal of Go in plain ASCII, whose only escape is `\xNN`.
[[nodiscard]] QString goHexLiteral(QByteArrayView bytes);

} // namespace etcdscope
