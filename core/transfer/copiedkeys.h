// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <QByteArray>

#include <map>
#include <vector>

namespace etcdscope {

/// The source keys that a copy has certainly written, each with the version that the copy read. A move
/// deletes only these keys from the source.
class CopiedKeys final
{
public:
    struct Version
    {
        qint64 modRevision = 0;
        size_t valueHash = 0; ///< needed because a cluster restored from a backup reuses revisions

        [[nodiscard]] static Version of(qint64 modRevision, QByteArrayView value);
        friend bool operator==(const Version &, const Version &) = default;
    };

    void add(const QByteArray &key, Version version) { m_keys[key] = version; }
    void clear() { m_keys.clear(); }
    [[nodiscard]] bool isEmpty() const { return m_keys.empty(); }
    /// For each entry of the source, whether it was copied and has not changed since. A v2 directory counts
    /// if anything in it was copied; the server deletes it only when it is empty.
    [[nodiscard]] std::vector<bool> unchangedIn(const EntryBatch &batch) const;

private:
    std::map<QByteArray, Version> m_keys;
};

} // namespace etcdscope
