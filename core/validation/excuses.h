// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encoding.h"

// Tells the mistakes in a text from the other reasons why a parser may refuse it. The functions that
// overwrite parts keep all offsets, so an error that remains has its place in the original text.

namespace etcdscope {

/// Overwrites what YAML 1.2 allows and libyaml refuses, such as the first colon of `[::1]`.
[[nodiscard]] QByteArray withoutNewerYaml(const QByteArray &text);

/// Overwrites what a shell reads in a `.env` file and our parser does not: commands such as `set -a`,
/// continued lines, arrays, quotes inside of `$(…)`, and several statements in one line.
[[nodiscard]] QByteArray withoutShellSyntax(const QByteArray &text);

/// Overwrites the placeholders of Go, Jinja and ERB, wherever they are. One with quotes of its own breaks the
/// string around it: `"{{ getv "/port" }}"`.
[[nodiscard]] QByteArray withoutPlaceholders(const QByteArray &text);

/// Whether a placeholder outside of strings and comments may have caused the error at `offset`. A statement
/// such as `{{ if .x }}` may break any later line. A variable such as `${PORT}` only counts at the error.
[[nodiscard]] bool mayFailAsTemplate(const QByteArray &text, TextSyntax syntax, qsizetype offset);

} // namespace etcdscope
