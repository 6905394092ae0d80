// SPDX-License-Identifier: Apache-2.0
#include "core/maintenance/spaceusage.h"

#include "core/keys/keyindex.h"

#include <QByteArrayView>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qint64 foldersOfAnySize = 10'000;
constexpr size_t deepestFolder = 16;

void rank(std::vector<SpaceUsage::Item> &ranking, qint64 SpaceUsage::Item::*figure, QByteArrayView key,
          const SpaceUsage::Item &item)
{
    if (ranking.size() == SpaceUsage::mostKeys) {
        if (item.*figure <= ranking.back().*figure)
            return;
        ranking.pop_back();
    }
    ranking.insert(std::ranges::upper_bound(ranking, item.*figure, std::greater(), figure), item)->name =
        key.toByteArray();
}

} // namespace

void SpaceUsage::Item::add(const Item &other)
{
    bytes += other.bytes;
    keys += other.keys;
    writes += other.writes;
}

void SpaceUsage::add(const EntryBatch &batch)
{
    // The more folders there are, the larger a new one has to be. Those of the first and the last key may go
    // on in other batches, so they are always kept.
    const qint64 leastBytes = (qint64(m_folders.size()) - foldersOfAnySize) * 8;
    std::vector<Item> path(1); // from the root to the folder of the key
    const auto leave = [&](bool isOfLastKey) {
        const Item left = std::move(path.back());
        path.pop_back();
        path.back().add(left);
        if (left.bytes >= leastBytes || isOfLastKey || batch.key(0).startsWith(left.name))
            keep(path.back().name, left);
    };
    for (qsizetype i = 0; i < batch.size(); ++i) {
        const QByteArrayView key = batch.key(i);
        while (path.size() > 1 && !key.startsWith(path.back().name))
            leave(false);
        const qsizetype size = directorySize(key, m_separator);
        while (path.back().name.size() < size && path.size() <= deepestFolder) {
            const qsizetype end = key.indexOf(m_separator, std::max<qsizetype>(path.back().name.size(), 1));
            if (end < 0)
                break;
            path.push_back({key.first(end + 1).toByteArray()});
        }
        const Item item{.name = {},
                        .bytes = key.size() + batch.value(i).size(),
                        .keys = 1,
                        .writes = batch.at(i).version};
        path.back().add(item);
        rank(m_largest, &Item::bytes, key, item);
        rank(m_mostWritten, &Item::writes, key, item);
    }
    while (path.size() > 1)
        leave(true);
    m_total.add(path.back());
}

void SpaceUsage::keep(const QByteArray &parent, const Item &part)
{
    const auto [kept, isNew] = m_folders.try_emplace({parent, part.name}, part);
    if (!isNew)
        kept->second.add(part);
}

QByteArray SpaceUsage::parentOf(const QByteArray &prefix) const
{
    return prefix.isEmpty() ? prefix : prefix.first(directorySize(prefix.chopped(1), m_separator));
}

SpaceUsage::Item SpaceUsage::folder(const QByteArray &prefix) const
{
    const auto found = m_folders.find({parentOf(prefix), prefix});
    return prefix.isEmpty() ? m_total : found == m_folders.end() ? Item{prefix} : found->second;
}

std::vector<SpaceUsage::Item> SpaceUsage::foldersIn(const QByteArray &prefix, size_t most) const
{
    std::vector<Item> found;
    for (auto one = m_folders.lower_bound({prefix, {}}); one != m_folders.end() && one->first.first == prefix;
         ++one)
        found.push_back(one->second);
    const auto end = found.begin() + qsizetype(std::min(most, found.size()));
    std::partial_sort(found.begin(), end, found.end(), [](const Item &one, const Item &other) {
        return std::tie(other.bytes, one.name) < std::tie(one.bytes, other.name);
    });
    found.erase(end, found.end());
    return found;
}

} // namespace etcdscope
