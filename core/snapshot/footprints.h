// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QtGlobal>

#include <vector>

namespace etcdscope {

struct SnapshotContents;
struct StoredVersion;

/// The bytes that a version needs in a leaf: its element, its revision, and the record with name and value.
[[nodiscard]] qint64 recordBytesOf(const StoredVersion &version);

/// For each version, the bytes of the file that it takes: its record, and its share of the rest of its leaf.
[[nodiscard]] std::vector<quint32> footprintsOf(const SnapshotContents &contents);

/// The size of the tree that a defragmentation makes of some records.
///
/// etcd copies the records in their order, and has bbolt fill each leaf to 90 %. A leaf has two records at
/// least, and takes whole pages. So records of 2,100 bytes take 4,096 each.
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
    qint64 m_leaves = 0; // that are complete
    qint64 m_leafBytes = 0;
    qint64 m_openRecords = 0; // of the last leaf
    qint64 m_openBytes = 0;
};

} // namespace etcdscope
