// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/timeline/foldertally.h"

#include "core/keys/index/keytree.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t maxTalliedFolders = 256;

QByteArray parentOfTallied(const QByteArray &folder, char separator)
{
    return folderOfKey(QByteArrayView(folder).chopped(1), separator).toByteArray();
}

} // namespace

QByteArrayView folderOfKey(QByteArrayView key, char separator)
{
    constexpr int maxDepth = 16;
    qsizetype size = 0;
    for (int depth = 0; depth < maxDepth && size < key.size(); ++depth) {
        const KeyPiece piece = keyPiece(key, size, separator);
        if (!piece.isDirectory)
            break;
        size = piece.end;
    }
    return key.first(size);
}

QByteArray sharedFolder(QByteArrayView one, QByteArrayView other, char separator)
{
    const qsizetype same = std::ranges::mismatch(one, other).in1 - one.begin();
    return folderOfKey(one.first(same), separator).toByteArray();
}

void FolderTally::add(const QByteArray &folder, ChangeAmount amount)
{
    m_total += amount;
    m_folders[folder] += amount;
    if (m_folders.size() <= maxTalliedFolders)
        return;
    while (m_folders.size() > maxTalliedFolders / 2)
        mergeDeepest();
}

void FolderTally::add(const FolderTally &other)
{
    for (const auto &[folder, amount] : other.m_folders)
        add(folder, amount);
}

/// Merges the deepest small folders into their parents. A folder with over an eighth of the total count or
/// weight is large, and stays. At most 16 can be large, so each call finds some to merge.
void FolderTally::mergeDeepest()
{
    const auto depthIfSmall = [this](const QByteArray &folder, ChangeAmount amount) -> qsizetype {
        const bool isLarge = 8 * amount.count > m_total.count || 8 * amount.weight > m_total.weight;
        return isLarge || folder.isEmpty() ? -1 : folder.count(m_separator);
    };
    qsizetype deepest = 0;
    for (const auto &[folder, amount] : m_folders)
        deepest = std::max(deepest, depthIfSmall(folder, amount));
    for (const auto &[folder, amount] : std::exchange(m_folders, {}))
        m_folders[depthIfSmall(folder, amount) == deepest ? parentOfTallied(folder, m_separator) : folder] +=
            amount;
}

FolderTally::Share FolderTally::dominantFolder(qint64 ChangeAmount::*measure) const
{
    std::map<QByteArray, ChangeAmount> sums;
    for (const auto &[folder, amount] : m_folders) {
        for (QByteArray above = folder; !above.isEmpty(); above = parentOfTallied(above, m_separator))
            sums[above] += amount;
    }
    Share best{.amount = m_total};
    for (const auto &[folder, amount] : sums) {
        if (amount.*measure > 0 && 3 * (amount.*measure) >= 2 * (m_total.*measure) &&
            folder.size() > best.folder.size())
            best = {folder, amount};
    }
    return best;
}

} // namespace etcdscope
