// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/footprints.h"

#include "core/client/snapshot/pageuse.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/client/snapshot/storedversion.h"
#include "core/client/snapshot/versionlog.h"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <span>

namespace etcdscope {

namespace {

constexpr qint64 leafHeadBytes = 16;
constexpr qint64 keyedElementBytes = 16 + 17; // bbolt's element header, and its key, which is a revision

/// The encoded size of a protobuf varint field with its tag. A field that is 0 is left out.
qint64 numberFieldBytes(qint64 number)
{
    return number == 0 ? 0 : 1 + (qint64(std::bit_width(quint64(number))) + 6) / 7;
}

} // namespace

qint64 recordBytesOf(const StoredVersion &version)
{
    const qint64 named = keyedElementBytes + numberFieldBytes(version.key.size()) + version.key.size();
    if (version.isDelete())
        return named + 1; // a deletion's revision key ends with the extra byte 't'
    return named + numberFieldBytes(version.createRevision) + numberFieldBytes(version.modRevision) +
           numberFieldBytes(version.version) + numberFieldBytes(version.lease) +
           numberFieldBytes(version.valueSize) + version.valueSize;
}

std::vector<quint32> footprintsOf(const SnapshotContents &contents)
{
    const std::vector<PageUse::Leaf> &leaves = contents.pages.leaves;
    std::vector<quint32> footprints(contents.log.size());
    for (size_t i = 0; i < leaves.size(); ++i) {
        const VersionNumber end = i + 1 < leaves.size() ? leaves[i + 1].first : contents.log.size();
        qint64 records = 0;
        for (VersionNumber number = leaves[i].first; number < end; ++number) {
            footprints[number] = quint32(recordBytesOf(contents.log.at(number)));
            records += footprints[number];
        }
        qint64 unfilled = std::max<qint64>(0, leaves[i].bytes - records);
        const double shareOfByte = double(unfilled) / double(records);
        for (quint32 &footprint : std::span(footprints).subspan(leaves[i].first, end - leaves[i].first)) {
            const auto share = quint32(footprint * shareOfByte);
            footprint += share;
            unfilled -= share;
        }
        footprints[end - 1] += quint32(unfilled); // the remainder from rounding the shares down
    }
    return footprints;
}

void DefragmentedTree::add(qint64 recordBytes)
{
    if (m_openRecords >= 2 && (leafHeadBytes + m_openBytes + recordBytes) * 10 > m_pageSize * 9) {
        ++m_leaves;
        m_leafBytes += inWholePages(leafHeadBytes + m_openBytes);
        m_openRecords = m_openBytes = 0;
    }
    ++m_openRecords;
    m_openBytes += recordBytes;
}

qint64 DefragmentedTree::bytes() const
{
    return m_leafBytes + inWholePages(m_openBytes) + inWholePages(m_leaves * keyedElementBytes * 10 / 9);
}

qint64 DefragmentedTree::inWholePages(qint64 bytes) const
{
    return (bytes + m_pageSize - 1) / m_pageSize * m_pageSize;
}

} // namespace etcdscope
