// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usageranking.h"
#include "core/analysis/usage/usagereport.h"

#include <QByteArray>
#include <QByteArrayView>

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace etcdscope {

/// Adds up keys by folder, with the same folders as KeyIndex. UsageCollector::add() explains runs of keys.
///
/// Only the folders of the current key are open. Once the keys have moved past a folder, its sums are final,
/// so a small one can be dropped. Folders at either end of a run are kept, as another run may continue them.
class UsageTree final
{
    Q_DISABLE_COPY_MOVE(UsageTree)

public:
    static constexpr size_t maxDepth = 16;
    static constexpr size_t maxChildren = 250; ///< the most keys, and the most subfolders, listed per folder
    /// The most rows in the tree, not counting remainder rows, or the largest keys and their folders.
    static constexpr size_t maxRows = 8'000;

    struct Rows
    {
        UsageRow root = {};
        std::vector<UsageRow> largestKeys = {};
        std::vector<UsageRow> largestFolders = {};
    };

    explicit UsageTree(char separator);
    ~UsageTree() = default;

    void add(QByteArrayView key, const UsageFigures &figures);
    /// Adds keys of which only the folder is known. This ends the current run.
    void addKeysOfUnknownName(QByteArrayView folder, const UsageFigures &figures);
    void endRunOfSortedKeys();
    [[nodiscard]] Rows finish();

private:
    struct Sums
    {
        UsageFigures ofKeys = {}; // the sum of the keys directly in the folder
        UsageFigures ofFolders = {};
        qint64 keys = 0;
        qint64 folders = 0;
        // The valueBytes() of the largest key below this folder that was added to m_largestKeys; -1 = none.
        qint64 leaderBytes = -1;
        bool isAtRunEnd = false;

        [[nodiscard]] UsageFigures all() const { return UsageFigures(ofKeys) += ofFolders; }
        [[nodiscard]] qint64 storedBytes() const { return ofKeys.storedBytes() + ofFolders.storedBytes(); }
    };

    struct Folder
    {
        Sums sums = {};
        std::vector<UsageRow> keys = {};
        std::map<QByteArray, std::unique_ptr<Folder>> folders = {};
        qint64 floor = -1; // a subfolder must be larger than this to be listed
        size_t trimAt = 2 * maxChildren;
    };

    struct OpenFolder
    {
        qsizetype nameSize = 0;
        Folder folder = {};
        UsageRanking keys{maxChildren};
    };

    /// A size threshold. Larger rows pass, and so does a limited number of rows of exactly that size.
    class Cutoff;

    [[nodiscard]] qsizetype nextFolderPrefixLength(QByteArrayView key) const;
    OpenFolder &openFoldersOf(QByteArrayView key);
    void closeDeepestFolder();
    void storeLargestKeys(OpenFolder &open);
    void attachOrMergeFolder(Folder &parent, const QByteArray &name, std::unique_ptr<Folder> child);
    [[nodiscard]] bool isPinned(const Sums &sums) const;
    void dropSmallSubfolders(Folder &folder) const;
    void dropSmallestRows();
    void collectSizes(const Folder &folder, std::vector<qint64> &sizes) const;
    size_t dropRowsBelowCutoff(Folder &folder, Cutoff &cutoff) const;
    void unpinRunEndFolders(Folder &folder);
    [[nodiscard]] static UsageRow rowOf(const QByteArray &name, Folder &folder);

    char m_separator;
    std::vector<OpenFolder> m_open; // [0] is the root, and [1] to [m_depth] are the last key's folders
    size_t m_depth = 0;
    std::string m_path; // begins with the name of the deepest open folder
    bool m_isInRun = false;
    qint64 m_floor = -1; // a row must be larger than this to be listed
    size_t m_rows = 0;   // an upper bound for the number of rows kept
    size_t m_pruneAt = 2 * maxRows;
    UsageRanking m_largestKeys{UsageReport::mostLeaders};
    UsageRanking m_largestFolders{UsageReport::mostLeaders};
};

} // namespace etcdscope
