// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/storedversion.h"

#include <limits>
#include <memory>
#include <vector>

namespace etcdscope {

/// The place of a version in a VersionLog. A later version has a greater number.
using VersionNumber = quint32;

/// All versions of all keys of a snapshot, in the order in which they were written. A version takes its key
/// and about 20 bytes.
class VersionLog final
{
public:
    static constexpr VersionNumber mostVersions = std::numeric_limits<VersionNumber>::max() - 1;

    /// Copies the version with its key. Its revision is not less than that of the last one.
    void append(const StoredVersion &version);

    [[nodiscard]] VersionNumber size() const { return VersionNumber(m_versions.size()); }
    /// The key is valid as long as the log.
    [[nodiscard]] StoredVersion at(VersionNumber number) const;
    [[nodiscard]] QByteArrayView key(VersionNumber number) const;
    /// Has the processor fetch a key that is needed soon. To find the key it needs an address, so call
    /// expectAddress() some time before.
    void expectKey(VersionNumber number) const
    {
        __builtin_prefetch(m_versions[number]);
        __builtin_prefetch(m_versions[number] + 32);
    }
    void expectAddress(VersionNumber number) const { __builtin_prefetch(&m_versions[number]); }
    [[nodiscard]] bool isDelete(VersionNumber number) const { return m_isDelete[number]; }
    /// How many versions were written up to this revision, including it.
    [[nodiscard]] VersionNumber countUpTo(qint64 revision) const;

private:
    std::vector<const char *> m_versions; // each points to varints and the key, in a block
    std::vector<bool> m_isDelete;
    std::vector<std::unique_ptr<char[]>> m_blocks;
    char *m_free = nullptr; // in the last block
    qsizetype m_room = 0;
};

} // namespace etcdscope
