// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

#include <array>

namespace etcdscope {

struct ChangedFields;

/// The changes of a value that a field-by-field comparison misses. Each array holds the old and the new side,
/// and is empty if they are equal.
struct OtherChanges
{
    std::array<QString, 2> encodings = {}; ///< the format, compression and encryption; see layersName()
    std::array<QByteArray, 2> lineEnds = {};
    bool byteOrderMark = false;
    bool finalNewline = false;
    bool comments = false;
    bool whitespace = false;
    bool spelling = false; ///< a name or value is written differently but means the same, as with quotes
};

/// Call it on a worker.
[[nodiscard]] OtherChanges otherChanges(const ChangedFields &fields);

/// "LF", "CRLF", "CR", or several, such as "LF+CRLF". Empty for a text of one line.
[[nodiscard]] QByteArray lineEndsOf(const QByteArray &text);

} // namespace etcdscope
