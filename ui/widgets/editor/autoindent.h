// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"

#include <QString>

class QTextCursor;

namespace etcdscope {

class LineEndings;
class SoftBreaks;

/// Replaces the selection of `cursor` with a line ending and the indentation of its line, as one undo step.
/// After an opening bracket, or a YAML key that opens a block, the new line is deeper by `unit`. The cursor
/// ends where typing continues.
void insertIndentedLine(QTextCursor &cursor, const SoftBreaks &breaks, const LineEndings &endings,
                        const QString &unit, TextSyntax syntax);

/// If `typed` is a closing bracket on a blank line, inserts it with the indentation of the line that has the
/// opening bracket. Otherwise returns false.
[[nodiscard]] bool insertClosingBracket(QTextCursor &cursor, const SoftBreaks &breaks, const QString &typed);

} // namespace etcdscope
