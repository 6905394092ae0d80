// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/boltlayout.h"
#include "core/client/snapshot/boltreader.h"
#include "core/client/snapshot/rawfile.h"

#include <QByteArrayView>

#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

/// Reads the B+ trees of a bbolt file like BoltReader, but continues after damage and checks more. Pages have
/// no checksums, so it checks bbolt's invariants instead: items are contiguous, zeros follow the last item,
/// and a branch has the first key of each child.
///
/// The file may be malicious. Time and memory are bounded by its size. Not thread-safe.
class BoltSalvager final
{
public:
    struct Damage
    {
        enum class Kind {
            Lost,      ///< zeroed, beyond the end of the file, or unreadable on the disk
            Misplaced, ///< a valid page in the wrong place: a write was lost, or a pointer was changed
            Changed,
        };

        Kind kind = Kind::Changed;
        const char *what = "";
        qint64 offset = 0;
        bool hidesItems = true;
    };

    /// A leaf page, or a placeholder for unreadable pages. The views are valid only during the visit.
    struct Leaf
    {
        qint64 offset = 0;
        QByteArrayView bytes = {};
        QByteArrayView firstKey = {};             ///< according to the parent branch; empty = not known
        std::vector<BoltReader::Item> items = {}; ///< in a damaged leaf, only the readable items
        std::optional<Damage> damage = {};        ///< the first damage found in this leaf

        /// How many bytes of `part` lie in zeroed sectors. `part` must be a view into `bytes`.
        [[nodiscard]] qint64 zeroedBytesOf(QByteArrayView part) const;
        /// Whether `part` has a run of zeros that begins and ends at sector boundaries. That suggests a lost
        /// sector, because zeros that a user stored are rarely aligned.
        [[nodiscard]] bool hasAlignedZeros(QByteArrayView part) const;
    };

    using Visitor = std::function<void(const Leaf &)>;

    /// Guesses the page size of a file without meta pages, by sampling. Empty if no page header is found.
    [[nodiscard]] static std::optional<qint64> guessPageSize(const RawFile &file);

    BoltSalvager(const RawFile &file, const bolt::Meta &meta, BoltReader::Progress progress);

    [[nodiscard]] qint64 bytesRead() const { return m_bytesRead; }
    /// Calls `visit` for each leaf and each damaged place of a bucket, in key order. False if cancelled.
    [[nodiscard]] bool walk(const BoltReader::Bucket &bucket, const Visitor &visit);
    /// Visits the leaves that walk() has not reached. They may be stale or of any bucket. False if cancelled.
    [[nodiscard]] bool walkUnreferencedLeaves(const Visitor &visit);
    /// Whether page `id` is a valid free list, without duplicates or pages in use. Walk all buckets first.
    [[nodiscard]] bool isFreeListValid(quint64 id);

private:
    [[nodiscard]] std::optional<QByteArrayView> bytes(qint64 offset, qint64 size);
    [[nodiscard]] std::optional<Damage> readPage(quint64 id, QByteArrayView &page);
    [[nodiscard]] bool isRead(quint64 id) const { return id < m_isRead.size() && m_isRead[id]; }

    const RawFile &m_file;
    FileWindow m_window;
    const BoltReader::Progress m_progress;
    const qint64 m_pageSize;
    const quint64 m_pages;      // the page count according to the meta page
    std::vector<bool> m_isRead; // by page ID, for the pages that begin inside the file
    qint64 m_bytesRead = 0;
};

} // namespace etcdscope
