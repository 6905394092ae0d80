// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/keysapi.h"
#include "core/store/entry.h"
#include "core/store/keyrange.h"

#include <optional>

/// Converts data of the v2 API to the neutral types of core/store.
namespace etcdscope::v2entries {

/// Returns the path with '/' at the end, which tells a directory from a key; "/" for the root. Requests use
/// this form too, because a permission for "/app/*" covers "/app/" but not "/app".
[[nodiscard]] QByteArray directoryKey(const QByteArray &path);
[[nodiscard]] inline bool isDirectoryKey(QByteArrayView key)
{
    return key.endsWith('/');
}

/// Corrects the time to live of an event from the server's history. Such an event has the time to live of its
/// own time. It is replaced by what was left at `date`, the time of the answer on the server's clock (see
/// v2::Headers::date). Changes nothing when the node has no expiration or `date` is invalid.
void setTimeLeft(v2::Node &node, const QByteArray &date);

[[nodiscard]] Entry entry(const v2::Node &node);
/// `now` is this computer's time when the answer came, as steadyNow().
[[nodiscard]] EntryBatch::Item item(const v2::Node &node, qint64 now);

/// Returns the innermost directory that contains the whole range, with '/' at the end. For the prefix() of a
/// directory, that is the directory itself. The outermost is "/".
[[nodiscard]] QByteArray directoryOf(const KeyRange &range);
/// Returns the directory, with '/' at the end, whose prefix() equals this range; std::nullopt when there is
/// none.
[[nodiscard]] std::optional<QByteArray> wholeDirectory(const KeyRange &range);

/// Whether a listing of `directory` hides the key, because a name below `directory` begins with '_'.
[[nodiscard]] bool isHiddenIn(QByteArrayView directory, QByteArrayView key);

} // namespace etcdscope::v2entries
