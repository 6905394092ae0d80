// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/keyblock.h"
#include "core/keys/index/keyindex.h"
#include "core/keys/index/slab.h"

#include <QVarLengthArray>

#include <vector>

namespace etcdscope {

/// The part of a key that makes one row.
struct KeyPiece
{
    QByteArrayView label;
    qsizetype end = 0; ///< offset in the key at which the part ends
    bool isDirectory = false;
};

/// Returns the part of `key` that starts at `from`. It ends after the next separator. Two separators do not
/// end a part: one at the very start of the key, and one after longestPrefix bytes. A key in a slot has two
/// parts, the slot and the rest.
[[nodiscard]] KeyPiece keyPiece(QByteArrayView key, qsizetype from, char separator);

/// The position of a row: the number of its block in the directory, and the number of the row in the block.
/// {block count, 0} is the end. Valid until the rows of the directory change.
struct RowPlace
{
    int block = 0;
    int row = 0;

    friend auto operator<=>(const RowPlace &, const RowPlace &) = default;
};

/// The directories and rows of a KeyIndex. KeyTree handles order, positions and parents. It does not notify
/// the observer, and does not maintain key counts.
class KeyTree final
{
    Q_DISABLE_COPY_MOVE(KeyTree)

public:
    struct Directory
    {
        struct ListedBlock
        {
            quint32 block = 0;
            int firstRow = 0; ///< correct only in the first `numbered` blocks
        };

        DirectoryId parent = noDirectory;
        quint32 homeBlock = 0; ///< the block of the parent that contains this directory's row
        quint32 keyCount = 0;
        int rowCount = 0;
        mutable int numbered = 0;
        mutable QVarLengthArray<ListedBlock, 1> blocks;
    };

    KeyTree();

    [[nodiscard]] Directory &directory(DirectoryId id) { return m_directories[id]; }
    [[nodiscard]] const Directory &directory(DirectoryId id) const { return m_directories[id]; }

    [[nodiscard]] RowPlace endOf(DirectoryId id) const { return {int(directory(id).blocks.size()), 0}; }
    [[nodiscard]] RowPlace place(DirectoryId id, int row) const;
    [[nodiscard]] RowPlace next(DirectoryId id, RowPlace place) const;
    [[nodiscard]] int rowNumber(DirectoryId id, RowPlace place) const;
    [[nodiscard]] const KeyBlock &block(DirectoryId id, int block) const
    {
        return m_blocks[directory(id).blocks[block].block];
    }
    [[nodiscard]] KeyBlock &block(DirectoryId id, int block)
    {
        return m_blocks[directory(id).blocks[block].block];
    }
    [[nodiscard]] const KeyRecord &record(DirectoryId id, RowPlace at) const
    {
        return block(id, at.block).at(at.row);
    }
    [[nodiscard]] KeyRecord &record(DirectoryId id, RowPlace at) { return block(id, at.block).at(at.row); }
    [[nodiscard]] QByteArrayView label(DirectoryId id, RowPlace at) const
    {
        return block(id, at.block).label(at.row);
    }
    /// Returns the first row, from `from` on, whose label is not less than `label`.
    [[nodiscard]] RowPlace lowerBound(DirectoryId id, QByteArrayView label, RowPlace from = {}) const;
    /// Returns the row with this label, or the end.
    [[nodiscard]] RowPlace find(DirectoryId id, QByteArrayView label) const;
    /// Returns the row of a directory in its parent. Not for the root.
    [[nodiscard]] RowPlace home(DirectoryId id) const;
    [[nodiscard]] QByteArray prefix(DirectoryId id) const;

    /// Creates an empty directory. The caller must insert its row.
    [[nodiscard]] DirectoryId createDirectory(DirectoryId parent);
    /// Inserts neighbouring rows before `at`. Returns the place of the first one.
    RowPlace insertRows(DirectoryId id, RowPlace at, std::span<const NewKeyRow> rows);
    /// Removes the rows [first, last]. Directories among them are not removed; get them from below() first.
    void removeRows(DirectoryId id, int first, int last);
    /// Returns the directories with rows in [first, last] and all directories below them. A directory comes
    /// before those that it contains.
    [[nodiscard]] std::vector<DirectoryId> below(DirectoryId id, int first, int last) const;
    /// Frees the memory of a directory whose row was removed.
    void release(DirectoryId id);
    void clear();
    /// Exchanges all directories and rows.
    void swap(KeyTree &other);

    /// A number that grows whenever rows are inserted or removed. If it has changed, places that were found
    /// before may be wrong.
    [[nodiscard]] quint64 structure() const { return m_structure; }

    /// Begins a comparison, in which no row has been seen yet.
    void beginComparison() { ++m_comparison; }
    void markSeen(DirectoryId id, RowPlace at);
    [[nodiscard]] bool isSeen(DirectoryId id, RowPlace at) const
    {
        return block(id, at.block).isSeen(at.row, m_comparison);
    }

    [[nodiscard]] qsizetype memoryUsage() const;

private:
    void numberBlocks(const Directory &directory, int last) const;
    void insertBlock(Directory &directory, int at);
    void split(Directory &directory, int block, int row);
    void dropBlock(Directory &directory, int block);
    void mergeAround(Directory &directory, int block);
    void setHome(quint32 block, int first);

    Slab<Directory> m_directories;
    Slab<KeyBlock> m_blocks;
    quint64 m_structure = 0;
    quint32 m_comparison = 0;
};

} // namespace etcdscope
