// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>
#include <QString>

namespace etcdscope {

/// Whether the bytes are printable UTF-8, which survives being pasted into a shell between quotes.
[[nodiscard]] bool isPasteable(QByteArrayView bytes);
/// Returns `printf` commands, one per line, that together print the bytes.
[[nodiscard]] QString printfs(QByteArrayView bytes);
/// Returns the text as one word for a POSIX shell, quoted if needed. Trailing line breaks are lost.
[[nodiscard]] QString shellWord(const QString &text);
/// Like shellWord(), for bytes without a NUL. A long word is always split over several lines.
[[nodiscard]] QString shellBytes(QByteArrayView bytes);

/// Returns a Go string literal with exactly these bytes. Invisible characters are escaped.
[[nodiscard]] QString goLiteral(QByteArrayView bytes);
[[nodiscard]] QString pythonLiteral(QByteArrayView bytes);
/// A literal of Go in plain ASCII, whose only escape is `\xNN`.
[[nodiscard]] QString goHexLiteral(QByteArrayView bytes);

} // namespace etcdscope
