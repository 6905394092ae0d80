// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <vector>

namespace etcdscope {

struct SnapshotContents;
struct StoredVersion;

/// The bytes that a version needs in a leaf: the element header, the revision key, and the KeyValue message.
[[nodiscard]] qint64 recordBytesOf(const StoredVersion &version);

/// For each version, the file bytes that it occupies: its record, plus a share of its leaf's unused space.
[[nodiscard]] std::vector<quint32> footprintsOf(const SnapshotContents &contents);

/// Estimates the size of the B+ tree that a defragmentation builds from the added records.
///
/// etcd copies the records in order, and has bbolt fill each leaf to 90 %. A leaf has at least two records,
/// and takes whole pages. So records of 2,100 bytes take 4,096 bytes each.
class DefragmentedTree final
{
public:
    explicit DefragmentedTree(qint64 pageSize)
        : m_pageSize(pageSize)
    {
    }

    void add(qint64 recordBytes);
    [[nodiscard]] qint64 bytes() const;

private:
    [[nodiscard]] qint64 inWholePages(qint64 bytes) const;

    qint64 m_pageSize;
    qint64 m_leaves = 0; // the number of finished leaves
    qint64 m_leafBytes = 0;
    qint64 m_openRecords = 0; // the records in the leaf that is being filled
    qint64 m_openBytes = 0;
};

} // namespace etcdscope
