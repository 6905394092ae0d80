// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/keysource.h"

#include <QByteArray>

class QJsonArray;

namespace etcdscope {

// An export is JSON Lines: a head, and then a line for each key. docs/file-formats.md describes it.

struct ExportCounts
{
    qint64 keys = 0;     ///< with the directories that have a line
    qint64 expiring = 0; ///< keys with a lease or a time to live
    qint64 bytes = 0;    ///< of the values
};

/// Has the same length whatever the counts are, so that it can be written again when they are known.
[[nodiscard]] QByteArray headLine(const SourceFacts &facts, const ExportCounts &counts);
/// A head for lines that go into a pipe. It announces that the last line has the number of keys.
[[nodiscard]] QByteArray openHeadLine(const SourceFacts &facts);
/// Adds the number of keys to the last line after openHeadLine(). Without keys, that line is the head.
[[nodiscard]] QByteArray withKeyCount(const QByteArray &line, qint64 keys);
/// Appends a member of an object: `"name":"text"`, or `"nameBase64":"…"` unless the bytes are UTF-8.
void appendExportedBytes(QByteArray &text, const char *name, QByteArrayView bytes);
/// Appends the line of one key, with its line end.
void appendKeyLine(QByteArray &text, const SourcePart &part, qsizetype i);
/// Reads the member "unread" of a head: pairs of a first key and an end, which is empty if there is none.
[[nodiscard]] KeyRanges unreadRangesOfHead(const QJsonArray &unread);

} // namespace etcdscope
