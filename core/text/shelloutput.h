// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/exactshell.h"

namespace etcdscope {

/// Returns the byte for the backslash escape at `place`, such as `\n`, `\x41` or `\101`, and moves `place`
/// behind it. Returns std::nullopt for an escape that depends on the shell or the locale.
[[nodiscard]] std::optional<char> readShellEscape(const QByteArray &text, qsizetype &place);

/// Returns what `echo`, `printf`, `cat` or `base64 -d` would print, without running it. Returns std::nullopt
/// for any other command, and where bash and zsh would differ or fail.
[[nodiscard]] std::optional<QByteArray> shellOutputOf(const ExactShell::Command &command);

} // namespace etcdscope
