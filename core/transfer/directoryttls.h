// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/keysource.h"

#include <QByteArray>
#include <QHash>
#include <QSet>

#include <vector>

namespace etcdscope {

// A v2 directory can have a TTL, and everything in it expires with it. A destination with directories gets
// that TTL on the directory. Any other destination can only give it to the keys. A SourcePart serves both.

/// Fills in the TTLs of the parts of one source.
class InheritedTtls final
{
public:
    /// Call this before the keys in the directory. Its `timeToLive` is as SourcePart::seconds, and not 0.
    void addDirectory(const Entry &directory) { m_directories.insert(directory.key, directory); }
    /// Appends the TTLs of the last key of `part`. `ownSeconds` is as SourcePart::seconds.
    void appendSeconds(SourcePart &part, qint64 ownSeconds) const;

private:
    QHash<QByteArray, Entry> m_directories;
};

/// Puts the expiring directories back among the keys of one source: each once, before its first key. So a
/// query that leaves out all keys of a directory also leaves out the directory.
class TtlOwners final
{
public:
    /// Returns the expiring directories above key `i` that have not come yet, the outermost first. The
    /// directories between them and the key come too, without a TTL and revisions. A copy has to create those
    /// itself, or its undo could not empty the expiring directory.
    [[nodiscard]] std::vector<Entry> takeDirectoriesAbove(const SourcePart &part, qsizetype i);
    /// Returns the part with its expiring directories, and with only its own TTL for each key. It is for
    /// writing an export, and lacks what only a copy needs.
    [[nodiscard]] SharedPart withDirectories(const SharedPart &part);

private:
    QSet<QByteArray> m_taken;
};

} // namespace etcdscope
