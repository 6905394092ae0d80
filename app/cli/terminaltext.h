// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

namespace etcdscope {

/// Escapes U+007F to U+009F. JSON allows them unescaped, but a terminal may treat them as control codes.
[[nodiscard]] QByteArray withEscapedControls(const QByteArray &json);

/// On Windows, replaces the single quotes in an example command with double quotes. cmd.exe knows only those,
/// and PowerShell accepts them too.
[[nodiscard]] QString withShellQuotes(QString example);

} // namespace etcdscope
