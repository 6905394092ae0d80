// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"

// These functions separate real syntax errors from dialects and templates that our parsers refuse. They
// overwrite text with filler of the same length, so a remaining error has its offset in the original text.

namespace etcdscope {

/// Overwrites what YAML 1.2 allows and libyaml refuses, such as the first colon of `[::1]`.
[[nodiscard]] QByteArray withoutNewerYaml(const QByteArray &text);

/// Overwrites what a shell reads in a `.env` file and our parser does not: commands such as `set -a`,
/// continued lines, arrays, quotes inside of `$(…)`, and several statements in one line.
[[nodiscard]] QByteArray withoutShellSyntax(const QByteArray &text);

/// Overwrites the template placeholders of Go, Jinja and ERB, also inside strings. A placeholder that
/// contains quotes breaks the string around it: `"{{ getv "/port" }}"`.
[[nodiscard]] QByteArray withoutPlaceholders(const QByteArray &text);

/// Whether a placeholder outside of strings and comments may have caused the error at `offset`. A statement
/// such as `{{ if .x }}` may break any later line. A variable such as `${PORT}` only counts at the error.
[[nodiscard]] bool mayFailAsTemplate(const QByteArray &text, TextSyntax syntax, qsizetype offset);

} // namespace etcdscope
