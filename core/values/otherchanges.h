// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QString>

#include <array>

namespace etcdscope {

struct ChangedFields;

/// The changes of a value that none of its fields shows. A pair has the old and the new side, and is empty
/// unless they differ.
struct OtherChanges
{
    std::array<QString, 2> encodings = {};   ///< see encodingName()
    std::array<QByteArray, 2> lineEnds = {}; ///< see lineEndsOf()
    bool byteOrderMark = false;
    bool finalNewline = false;
    bool comments = false;
    bool whitespace = false;
    bool spelling = false; ///< of a name or a value that means the same, such as its quotes
};

/// Call it on a worker.
[[nodiscard]] OtherChanges otherChanges(const ChangedFields &fields);

/// "LF", "CRLF", "CR", or several, such as "LF+CRLF". Empty for a text of one line.
[[nodiscard]] QByteArray lineEndsOf(const QByteArray &text);

} // namespace etcdscope
