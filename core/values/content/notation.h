// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/coding.h"

#include <QByteArrayView>

namespace etcdscope {

// A person reads and edits all binary formats in one notation. It is JSON with the additions of CBOR's
// diagnostic notation (RFC 8949, section 8): bytes as h'00ff', tags as 1(1700000000) or tuple(1, 2), NaN, and
// names of any kind.

/// Writes a line for each member. Small lists and maps inside stay on one line. Stops soon after `most`
/// bytes.
[[nodiscard]] QByteArray notationOf(const Datum &datum, qsizetype most = 64 * 1024 * 1024);
/// Appends what a decoder has read at `depth` to a list or a map. In a large value that is only for
/// notationOf(), a record is replaced by its text at once, because the whole tree takes over ten times the
/// value's memory.
void appendItem(Datum &container, Datum &&item, int depth, const Coding &coding);
/// Writes one line. After `most` bytes it is cut and ends with "…".
[[nodiscard]] QByteArray notationLine(const Datum &datum, qsizetype most = 64 * 1024 * 1024);
/// Reads `coding.source`. An error has line and column.
[[nodiscard]] Datum parseNotation(Coding &coding);
/// Returns what JSON can say of `datum`. Everything else becomes a text with its notation.
[[nodiscard]] Datum asJson(Datum datum);
/// Whether a spreadsheet may run this cell: it begins with = + - @, a tab or a carriage return, and is no
/// plain number.
[[nodiscard]] bool looksLikeFormula(const QByteArray &cell);
/// Returns a cell of CSV (RFC 4180), in quotation marks where it needs them. A cell that looksLikeFormula()
/// gets an apostrophe in front, which makes it a text.
[[nodiscard]] QByteArray csvCell(QByteArray text, char separator = ',');
/// Returns a string of JSON. Only what JSON demands is escaped.
[[nodiscard]] QByteArray jsonQuoted(QByteArrayView text);

} // namespace etcdscope
