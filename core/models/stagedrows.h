// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/keyindex.h"

#include <QByteArray>

#include <optional>
#include <unordered_map>
#include <vector>

namespace etcdscope {

class Stage;

/// The rows that a tree of keys gains from the stage: one for each key that the stage will create, and one
/// for each directory that only such keys are in. They follow the stored rows of their directory, in byte
/// order. The index knows nothing of them. A KeyTreeModel owns this.
///
/// For example, the index has `/a/x`, and the stage creates `/a/b/y`. Then `/a/` has the stored row `x` and
/// the staged row `b/`. That is a *staged directory*, with an ID of its own and the staged row `y`.
class StagedRows final
{
    Q_DISABLE_COPY_MOVE(StagedRows)

public:
    struct Row
    {
        QByteArray key; ///< for a directory, its prefix
        bool isDirectory = false;
        DirectoryId directory = noDirectory;
    };
    static constexpr size_t maxKeys = 2'000; ///< further new keys have no row

    /// Both are borrowed. `observer` is told of rows that come and go in the directories that it observes.
    StagedRows(const KeyIndex &index, KeyIndexObserver &observer);

    /// Gives rows to the new keys of the stage, in place of the earlier ones.
    void read(const Stage &stage);
    /// Fits the rows to the index, after that has changed. It is cheap when nothing is to do.
    void update();
    /// Drops the rows in and below a directory that was removed. The observer is not told.
    void forgetBelow(DirectoryId directory);
    /// Drops all rows until the next update(). The observer is not told.
    void forgetAll();

    [[nodiscard]] static bool isStaged(DirectoryId directory) { return directory >= firstStagedDirectory; }
    [[nodiscard]] bool isEmpty() const { return m_rows.empty(); }
    /// The number of rows that the index has in a directory; 0 for a staged directory.
    [[nodiscard]] int storedRows(DirectoryId directory) const
    {
        return isStaged(directory) ? 0 : m_index.rowCount(directory);
    }
    /// The number of stored and staged rows together.
    [[nodiscard]] int allRows(DirectoryId directory) const
    {
        const auto staged = m_rows.find(directory);
        return storedRows(directory) + (staged == m_rows.end() ? 0 : int(staged->second.size()));
    }
    /// Null for a row of the index. Valid until the rows change.
    [[nodiscard]] const Row *rowAt(RowRef at) const
    {
        const auto staged = m_rows.find(at.directory);
        if (staged == m_rows.end())
            return nullptr;
        const int place = at.row - storedRows(at.directory);
        return place >= 0 && place < int(staged->second.size()) ? &staged->second[size_t(place)] : nullptr;
    }
    /// For a staged directory, the nearest directory above it that the index has. Otherwise `directory`.
    [[nodiscard]] DirectoryId nearestStored(DirectoryId directory) const
    {
        const auto staged = m_directories.find(directory);
        return staged == m_directories.end() ? directory : staged->second.stored;
    }
    /// The row of a staged directory in its parent.
    [[nodiscard]] RowRef rowOf(DirectoryId directory) const;
    /// The staged row of a full key, or of a directory's full prefix.
    [[nodiscard]] std::optional<RowRef> find(QByteArrayView key, bool isDirectory) const;

private:
    struct Directory
    {
        DirectoryId parent = noDirectory;
        DirectoryId stored = noDirectory; ///< see nearestStored()
        QByteArray prefix;
    };
    using Rows = std::vector<Row>; // in byte order
    static constexpr DirectoryId firstStagedDirectory = 0x8000'0000;

    [[nodiscard]] std::optional<RowRef> findIn(DirectoryId directory, QByteArrayView key) const;
    void setRows(DirectoryId directory, const Rows &wanted);

    const KeyIndex &m_index;
    KeyIndexObserver &m_observer;
    Rows m_newKeys;                  ///< of the stage, whether or not the index has them
    std::optional<quint64> m_keySet; ///< the KeyIndex::keySet() that m_rows fit
    std::unordered_map<DirectoryId, Rows> m_rows;
    std::unordered_map<DirectoryId, Directory> m_directories;
    DirectoryId m_nextDirectory = firstStagedDirectory;
};

} // namespace etcdscope
