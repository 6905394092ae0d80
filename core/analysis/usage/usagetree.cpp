// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/usagetree.h"

#include "core/keys/index/keyindex.h"

#include <QSet>

#include <algorithm>
#include <cstring>
#include <functional>
#include <iterator>
#include <optional>
#include <utility>

namespace etcdscope {

class UsageTree::Cutoff
{
public:
    /// Sets the threshold so that only the `count` largest of `sizes` pass.
    Cutoff(std::vector<qint64> sizes, size_t count)
    {
        if (sizes.size() <= count)
            return;
        const auto last = sizes.begin() + qsizetype(count) - 1;
        std::nth_element(sizes.begin(), last, sizes.end(), std::greater<>());
        m_size = *last;
        m_ties = std::count(sizes.begin(), last + 1, m_size);
    }

    [[nodiscard]] qint64 size() const { return m_size; }
    [[nodiscard]] bool passes(qint64 size) { return size > m_size || (size == m_size && m_ties-- > 0); }

private:
    qint64 m_size = -1;
    qint64 m_ties = 0;
};

UsageTree::UsageTree(char separator)
    : m_separator(separator)
    , m_open(maxDepth + 1)
    , m_path(size_t(longestPrefix), '\0')
{
}

UsageTree::OpenFolder &UsageTree::openFoldersOf(QByteArrayView key)
{
    while (m_depth > 0 && !key.startsWith(QByteArrayView(m_path.data(), m_open[m_depth].nameSize)))
        closeDeepestFolder();
    while (const qsizetype size = nextFolderPrefixLength(key)) {
        const qsizetype known = m_open[m_depth].nameSize;
        std::memcpy(m_path.data() + known, key.data() + known, size_t(size - known));
        OpenFolder &opened = m_open[++m_depth];
        opened.nameSize = size;
        opened.folder.sums.isAtRunEnd = !m_isInRun;
    }
    m_isInRun = true;
    return m_open[m_depth];
}

void UsageTree::addKeysOfUnknownName(QByteArrayView folder, const UsageFigures &figures)
{
    endRunOfSortedKeys();
    Sums &sums = openFoldersOf(folder).folder.sums;
    sums.ofKeys += figures;
    sums.keys += keysCountedIn(figures);
    endRunOfSortedKeys();
}

void UsageTree::add(QByteArrayView key, const UsageFigures &figures)
{
    OpenFolder &open = openFoldersOf(key);
    Sums &sums = open.folder.sums;
    sums.ofKeys += figures;
    ++sums.keys;
    if (m_largestKeys.addIfHighEnough(figures.valueBytes(), key, figures))
        sums.leaderBytes = std::max(sums.leaderBytes, figures.valueBytes());
    if (figures.storedBytes() > m_floor)
        open.keys.addIfHighEnough(figures.storedBytes(), key, figures);
}

/// Returns the length of the prefix of `key` that is one level below the deepest open folder; 0 = none.
qsizetype UsageTree::nextFolderPrefixLength(QByteArrayView key) const
{
    if (isInSlot(key, m_separator))
        return m_depth == 0 ? slotLabelSize : 0;
    const qsizetype from = std::max<qsizetype>(m_open[m_depth].nameSize, 1);
    const qsizetype end = std::min(key.size(), longestPrefix);
    if (from >= end || m_depth == maxDepth)
        return 0;
    const void *const found = std::memchr(key.data() + from, m_separator, size_t(end - from));
    return found == nullptr ? 0 : static_cast<const char *>(found) - key.data() + 1;
}

void UsageTree::endRunOfSortedKeys()
{
    while (m_depth > 0) {
        m_open[m_depth].folder.sums.isAtRunEnd = true;
        closeDeepestFolder();
    }
    m_isInRun = false;
}

void UsageTree::closeDeepestFolder()
{
    OpenFolder &open = m_open[m_depth];
    Folder &parent = m_open[--m_depth].folder;
    Folder &folder = open.folder;
    const QByteArrayView name(m_path.data(), open.nameSize);
    const UsageFigures figures = folder.sums.all();
    parent.sums.ofFolders += figures;
    ++parent.sums.folders;
    parent.sums.leaderBytes = std::max(parent.sums.leaderBytes, folder.sums.leaderBytes);
    if (!folder.sums.isAtRunEnd)
        m_largestFolders.addIfHighEnough(figures.valueBytes(), name, figures);

    if (figures.storedBytes() > std::max(m_floor, parent.floor) || isPinned(folder.sums)) {
        storeLargestKeys(open);
        attachOrMergeFolder(parent, name.toByteArray(), std::make_unique<Folder>(std::exchange(folder, {})));
        if (++m_rows >= m_pruneAt)
            dropSmallestRows();
    } else {
        folder.sums = {};
        folder.folders.clear();
        folder.floor = -1;
    }
    open.keys.clear();
}

void UsageTree::storeLargestKeys(OpenFolder &open)
{
    open.folder.keys = open.keys.rows(UsageRow::Kind::Key);
    m_rows += open.folder.keys.size();
}

/// Stores `child` in `parent`, merged with any folder of the same name. The parent's sums already include it.
void UsageTree::attachOrMergeFolder(Folder &parent, const QByteArray &name, std::unique_ptr<Folder> child)
{
    std::unique_ptr<Folder> &kept = parent.folders[name];
    if (!kept) {
        kept = std::move(child);
        if (parent.folders.size() >= parent.trimAt)
            dropSmallSubfolders(parent);
        return;
    }
    --parent.sums.folders;
    Sums &sums = kept->sums;
    sums.ofKeys += child->sums.ofKeys;
    sums.ofFolders += child->sums.ofFolders;
    sums.keys += child->sums.keys;
    sums.folders += child->sums.folders;
    sums.leaderBytes = std::max(sums.leaderBytes, child->sums.leaderBytes);
    sums.isAtRunEnd = true;
    std::move(child->keys.begin(), child->keys.end(), std::back_inserter(kept->keys));
    if (kept->keys.size() > maxChildren) {
        sortUsageRows(kept->keys);
        kept->keys.resize(maxChildren);
    }
    for (auto &[innerName, inner] : child->folders)
        attachOrMergeFolder(*kept, innerName, std::move(inner));
}

bool UsageTree::isPinned(const Sums &sums) const
{
    return sums.isAtRunEnd || (sums.leaderBytes >= 0 && sums.leaderBytes >= m_largestKeys.cutoffScore());
}

/// Drops the subfolders of `folder` that are not among its maxChildren largest, unless isPinned() keeps them.
void UsageTree::dropSmallSubfolders(Folder &folder) const
{
    std::vector<qint64> sizes;
    sizes.reserve(folder.folders.size());
    for (const auto &inner : folder.folders)
        sizes.push_back(inner.second->sums.storedBytes());
    Cutoff cutoff(std::move(sizes), maxChildren);
    std::erase_if(folder.folders, [&](const auto &inner) {
        return !cutoff.passes(inner.second->sums.storedBytes()) && !isPinned(inner.second->sums);
    });
    folder.floor = std::max(folder.floor, cutoff.size());
    folder.trimAt = 2 * std::max(maxChildren, folder.folders.size());
}

/// Drops the smallest rows of the whole tree. No row is larger than its folder, so none loses its parent.
void UsageTree::dropSmallestRows()
{
    std::vector<qint64> sizes;
    for (size_t depth = 0; depth <= m_depth; ++depth)
        collectSizes(m_open[depth].folder, sizes);
    Cutoff cutoff(std::move(sizes), maxRows);
    m_rows = 0;
    for (size_t depth = 0; depth <= m_depth; ++depth)
        m_rows += dropRowsBelowCutoff(m_open[depth].folder, cutoff);
    m_floor = std::max(m_floor, cutoff.size());
    m_pruneAt = 2 * std::max(maxRows, m_rows);
}

void UsageTree::collectSizes(const Folder &folder, std::vector<qint64> &sizes) const
{
    for (const UsageRow &key : folder.keys)
        sizes.push_back(key.figures.storedBytes());
    for (const auto &inner : folder.folders) {
        // Skip folders where a run of keys ended: they may be dropped later, so must not raise the cutoff.
        if (!inner.second->sums.isAtRunEnd)
            sizes.push_back(inner.second->sums.storedBytes());
        collectSizes(*inner.second, sizes);
    }
}

/// Returns the number of rows that are left below `folder`.
size_t UsageTree::dropRowsBelowCutoff(Folder &folder, Cutoff &cutoff) const
{
    std::erase_if(folder.folders, [&](const auto &inner) {
        return !isPinned(inner.second->sums) && !cutoff.passes(inner.second->sums.storedBytes());
    });
    std::erase_if(folder.keys,
                  [&](const UsageRow &key) { return !cutoff.passes(key.figures.storedBytes()); });
    folder.keys.shrink_to_fit();
    size_t rows = folder.keys.size() + folder.folders.size();
    for (const auto &inner : folder.folders)
        rows += dropRowsBelowCutoff(*inner.second, cutoff);
    return rows;
}

/// Once all keys are added, the folders at the ends of runs are complete. Ranks them, and drops small ones.
void UsageTree::unpinRunEndFolders(Folder &folder)
{
    for (const auto &[name, inner] : folder.folders) {
        if (std::exchange(inner->sums.isAtRunEnd, false))
            m_largestFolders.addIfHighEnough(inner->sums.all().valueBytes(), name, inner->sums.all());
        unpinRunEndFolders(*inner);
    }
    dropSmallSubfolders(folder);
}

UsageTree::Rows UsageTree::finish()
{
    endRunOfSortedKeys();
    Folder &root = m_open[0].folder;
    storeLargestKeys(m_open[0]);
    Rows rows{.largestKeys = m_largestKeys.rows(UsageRow::Kind::Key)};
    unpinRunEndFolders(root);
    dropSmallestRows();

    for (const UsageRow &key : rows.largestKeys) {
        Folder *folder = &root;
        // Descend to the key's folder. Only the last subfolder that sorts before the key can contain it.
        for (auto after = folder->folders.upper_bound(key.name);
             after != folder->folders.begin() && key.name.startsWith(std::prev(after)->first);
             after = folder->folders.upper_bound(key.name))
            folder = std::prev(after)->second.get();
        addUsageRowOnce(folder->keys, key);
    }
    rows.root = rowOf({}, root);

    // Skip duplicates: a folder is ranked twice if addKeysOfUnknownName() has reopened it after it was
    // closed.
    QSet<QByteArray> names;
    for (UsageRow &folder : m_largestFolders.rows(UsageRow::Kind::Folder)) {
        if (names.contains(folder.name))
            continue;
        names.insert(folder.name);
        rows.largestFolders.push_back(std::move(folder));
    }
    return rows;
}

UsageRow UsageTree::rowOf(const QByteArray &name, Folder &folder)
{
    using Kind = UsageRow::Kind;
    const Sums &sums = folder.sums;
    UsageRow row{.kind = name.isEmpty() ? Kind::Root : Kind::Folder, .name = name, .figures = sums.all()};
    for (const auto &[innerName, inner] : folder.folders)
        row.children.push_back(rowOf(innerName, *inner));
    const auto rests = {restOfUsageRows(Kind::MoreFolders, sums.ofFolders, sums.folders, row.children),
                        restOfUsageRows(Kind::MoreKeys, sums.ofKeys, sums.keys, folder.keys)};
    std::move(folder.keys.begin(), folder.keys.end(), std::back_inserter(row.children));
    sortUsageRows(row.children);
    for (const std::optional<UsageRow> &rest : rests) {
        if (rest)
            row.children.push_back(*rest);
    }
    return row;
}

} // namespace etcdscope
