// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/boltlayout.h"
#include "core/snapshot/boltreader.h"
#include "core/snapshot/rawfile.h"

#include <QByteArrayView>

#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

/// Reads the B+ trees of a bbolt file as BoltReader does, but goes on after damage, and looks harder for it.
/// Pages have no checksums, so it holds them to all that bbolt does when it writes: items follow each other
/// without holes, zeros follow the last, and a branch has the first key of each child.
///
/// The file may be hostile. The work and the memory never exceed what its size explains. For one thread.
class BoltSalvager final
{
public:
    struct Damage
    {
        enum class Kind {
            Lost,      ///< zeros, the end of the file, or a sector that the disk does not deliver
            Misplaced, ///< a sound page that belongs elsewhere: a write was lost, or a pointer was changed
            Changed,
        };

        Kind kind = Kind::Changed;
        const char *what = "";
        qint64 offset = 0;
        bool hidesItems = true;
    };

    /// A leaf, or the place of pages that cannot be read. The views are valid while it is visited.
    struct Leaf
    {
        qint64 offset = 0;
        QByteArrayView bytes = {};
        QByteArrayView firstKey = {};             ///< as its branch says; empty = not known
        std::vector<BoltReader::Item> items = {}; ///< after damage, those that are left
        std::optional<Damage> damage = {};        ///< the first

        /// How many bytes of `part`, which is inside `bytes`, lie in sectors that have only zeros.
        [[nodiscard]] qint64 zeroedBytesOf(QByteArrayView part) const;
        /// Whether `part` has zeros that begin and end with sectors. Zeros that a user has stored rarely do.
        [[nodiscard]] bool hasAlignedZeros(QByteArrayView part) const;
    };

    using Visitor = std::function<void(const Leaf &)>;

    /// The page size of a file without meta pages, from a sample of its pages. Empty if none looks like one.
    [[nodiscard]] static std::optional<qint64> guessPageSize(const RawFile &file);

    /// `file` is borrowed and open. `meta` gives the size and the number of the pages.
    BoltSalvager(const RawFile &file, const bolt::Meta &meta, BoltReader::Progress progress);

    /// The size of the pages that all walks have read so far.
    [[nodiscard]] qint64 bytesRead() const { return m_bytesRead; }
    /// Visits the leaves of a bucket, and its damage, in their order. False if it was cancelled.
    [[nodiscard]] bool walk(const BoltReader::Bucket &bucket, const Visitor &visit);
    /// Visits the leaves that no walk has reached, of whatever bucket and age. False if it was cancelled.
    [[nodiscard]] bool walkLoose(const Visitor &visit);
    /// Whether this page is a valid free list that names no page twice and none in use. Walk all buckets
    /// first.
    [[nodiscard]] bool isFreeListValid(quint64 id);

private:
    [[nodiscard]] std::optional<QByteArrayView> bytes(qint64 offset, qint64 size);
    [[nodiscard]] std::optional<Damage> readPage(quint64 id, QByteArrayView &page);
    [[nodiscard]] bool isRead(quint64 id) const { return id < m_isRead.size() && m_isRead[id]; }

    const RawFile &m_file;
    FileWindow m_window;
    const BoltReader::Progress m_progress;
    const qint64 m_pageSize;
    const quint64 m_pages;      // that the database should have
    std::vector<bool> m_isRead; // for each of them that begins in the file
    qint64 m_bytesRead = 0;
};

} // namespace etcdscope
