// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/editor/rowtextview.h"

#include <QByteArrayView>

namespace etcdscope {

/// How many bytes of a line are shown. QPlainTextEdit is slow with longer lines.
constexpr qsizetype longestShownLine = 2000;
/// How many characters all rows of a comparison may have. The layout of more takes noticeably long.
constexpr qsizetype mostShownText = 1 << 19;

/// Returns a line for a text widget: without its '\n', and with visible signs for invisible characters and
/// for those that would break the line (carriage return, controls, other line separators).
[[nodiscard]] QString visibleLine(QByteArrayView line);

/// Returns the row for one line. `sign`, if any, stands before the line. The `changed` bytes from `from` on
/// are marked. A line longer than longestShownLine is cut around them. In a changed line, tabs, spaces at the
/// end and invisible characters have marks.
[[nodiscard]] TextRow lineRow(QByteArrayView line, QChar sign, RowKind kind, qsizetype from = 0,
                              qsizetype changed = 0);

[[nodiscard]] TextRow headingRow(const QString &text);

} // namespace etcdscope
