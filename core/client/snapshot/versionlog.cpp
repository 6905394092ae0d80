// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/versionlog.h"

#include "core/base/varint.h"

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qsizetype smallestBlock = 4 * 1024;
constexpr qsizetype largestBlock = 1024 * 1024;
constexpr qsizetype mostNumberBytes = 7 * 10;

void putNumber(char *&at, qint64 number)
{
    at = wire::writeVarint(at, quint64(number));
}

/// Reads what putNumber() wrote, so nothing has to be checked.
qint64 takeNumber(const char *&at)
{
    return qint64(wire::readTrustedVarint(at));
}

} // namespace

void VersionLog::append(const StoredVersion &version)
{
    if (const qsizetype needed = version.key.size() + mostNumberBytes; needed > m_room) {
        m_room = std::max(needed, std::clamp(qsizetype(m_versions.size()) * 32, smallestBlock, largestBlock));
        m_free = m_blocks.emplace_back(std::make_unique_for_overwrite<char[]>(size_t(m_room))).get();
    }
    char *at = m_free;
    putNumber(at, version.key.size());
    at = std::copy(version.key.begin(), version.key.end(), at);
    putNumber(at, version.modRevision);
    putNumber(at, version.modRevision - version.createRevision);
    putNumber(at, version.version);
    putNumber(at, version.lease);
    putNumber(at, version.valueOffset);
    putNumber(at, version.valueSize);
    m_versions.push_back(m_free);
    m_isDelete.push_back(version.isDelete());
    m_room -= at - m_free;
    m_free = at;
}

QByteArrayView VersionLog::key(VersionNumber number) const
{
    const char *at = m_versions[number];
    const qint64 size = takeNumber(at);
    return {at, size};
}

StoredVersion VersionLog::at(VersionNumber number) const
{
    StoredVersion version{.key = key(number)};
    const char *at = version.key.data() + version.key.size();
    version.modRevision = takeNumber(at);
    version.createRevision = version.modRevision - takeNumber(at);
    version.version = takeNumber(at);
    version.lease = takeNumber(at);
    version.valueOffset = takeNumber(at);
    version.valueSize = takeNumber(at);
    return version;
}

VersionNumber VersionLog::countUpTo(qint64 revision) const
{
    // Clang 14, which builds the fuzzer, cannot compile std::views.
    VersionNumber count = 0;
    for (VersionNumber end = size(); count < end;) {
        const VersionNumber middle = count + (end - count) / 2;
        if (at(middle).modRevision <= revision)
            count = middle + 1;
        else
            end = middle;
    }
    return count;
}

} // namespace etcdscope
