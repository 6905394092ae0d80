// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/rawfile.h"

#include <functional>
#include <vector>

namespace etcdscope {

/// Reads the B+ trees of a bbolt file, as etcd writes it on little-endian computers. For one thread.
///
/// The file may be hostile. Every offset is checked, no page is read twice, and the items of a page may not
/// overlap. So the work and the memory never exceed what the size of the file explains.
class BoltReader final
{
public:
    /// A tree of items: its root is a page, or lies inside the value that names the bucket.
    struct Bucket
    {
        quint64 rootPage = 0; ///< 0 = the root is inside the value
        qint64 offset = 0;    ///< of that root in the file
        qint64 size = 0;
    };

    /// The views are valid while the item is visited.
    struct Item
    {
        QByteArrayView key;
        QByteArrayView value;
        qint64 valueOffset = 0; ///< in the file
        qint64 leafOffset = 0;
        qint64 leafSize = 0;
        std::optional<Bucket> bucket = {};
    };

    /// The order of a bucket's leaves. The items of one leaf always come as they are stored.
    enum class Order { FirstLeafFirst, LastLeafFirst };

    /// Returns a fault to end the walk with it. It must not use the reader.
    using Visitor = std::function<std::optional<SnapshotFault>(const Item &)>;
    /// Gets the number of bytes that all walks have read so far. Returns false to cancel.
    using Progress = std::function<bool(qint64)>;

    /// `file` is borrowed and open.
    BoltReader(const RawFile &file, Progress progress);

    /// Chooses the newest intact meta page. Call it first.
    [[nodiscard]] std::optional<SnapshotFault> start();
    /// The bucket that holds all others.
    [[nodiscard]] Bucket root() const { return {.rootPage = m_rootPage}; }
    /// The bytes that the database has in use, with its free pages.
    [[nodiscard]] qint64 size() const { return qint64(m_isRead.size()) * m_pageSize; }
    [[nodiscard]] qint64 pageSize() const { return m_pageSize; }
    /// The size of the pages that all walks have read so far.
    [[nodiscard]] qint64 bytesRead() const { return m_bytesRead; }
    /// Visits the items of a bucket. Each bucket can be walked once.
    [[nodiscard]] std::optional<SnapshotFault> walk(const Bucket &bucket, const Visitor &visit,
                                                    Order order = Order::FirstLeafFirst);

private:
    [[nodiscard]] std::optional<SnapshotFault> readPage(quint64 id, QByteArrayView &page);

    const RawFile &m_file;
    FileWindow m_window;
    const Progress m_progress;
    qint64 m_pageSize = 0;
    quint64 m_rootPage = 0;
    std::vector<bool> m_isRead; // for each page
    qint64 m_bytesRead = 0;
};

} // namespace etcdscope
