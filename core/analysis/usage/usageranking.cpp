// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/usageranking.h"

#include <QByteArray>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr auto isRankedHigher = [](const UsageRanking::Item &one, const UsageRanking::Item &other) {
    return one.score != other.score ? one.score > other.score : one.name < other.name;
};

} // namespace

UsageRow UsageRanking::Item::row(UsageRow::Kind kind) const
{
    return {.kind = kind, .name = QByteArray::fromStdString(name), .figures = figures};
}

void UsageRanking::appendItem(qint64 score, QByteArrayView name, const UsageFigures &figures, qint64 tag)
{
    if (m_size == m_items.size())
        m_items.emplace_back();
    Item &item = m_items[m_size++];
    item.score = score;
    item.name.assign(name.data(), size_t(name.size()));
    item.figures = figures;
    item.tag = tag;
    if (m_size >= 2 * m_capacity)
        trim();
}

void UsageRanking::trim()
{
    if (m_size <= m_capacity)
        return;
    const auto last = m_items.begin() + qsizetype(m_capacity) - 1;
    std::nth_element(m_items.begin(), last, m_items.begin() + qsizetype(m_size), isRankedHigher);
    m_size = m_capacity;
    m_floor = last->score;
}

void UsageRanking::shrink(size_t capacity)
{
    m_capacity = capacity;
    trim();
    m_items.resize(m_size);
    m_items.shrink_to_fit();
}

std::span<const UsageRanking::Item> UsageRanking::sorted()
{
    trim();
    std::sort(m_items.begin(), m_items.begin() + qsizetype(m_size), isRankedHigher);
    return {m_items.data(), m_size};
}

std::vector<UsageRow> UsageRanking::rows(UsageRow::Kind kind)
{
    const std::span<const Item> items = sorted();
    std::vector<UsageRow> found;
    found.reserve(items.size());
    for (const Item &item : items)
        found.push_back(item.row(kind));
    return found;
}

void sortUsageRows(std::vector<UsageRow> &rows)
{
    std::sort(rows.begin(), rows.end(), [](const UsageRow &one, const UsageRow &other) {
        const qint64 lead = one.figures.storedBytes() - other.figures.storedBytes();
        return lead != 0 ? lead > 0 : one.name < other.name;
    });
}

void addUsageRowOnce(std::vector<UsageRow> &keys, UsageRow key)
{
    if (std::ranges::find(keys, key.name, &UsageRow::name) == keys.end())
        keys.push_back(std::move(key));
}

std::optional<UsageRow> restOfUsageRows(UsageRow::Kind kind, UsageFigures figures, qint64 count,
                                        const std::vector<UsageRow> &listed)
{
    for (const UsageRow &row : listed)
        figures -= row.figures;
    count -= qint64(listed.size());
    if (count <= 0 && figures == UsageFigures())
        return std::nullopt;
    return UsageRow{.kind = kind, .figures = figures, .count = std::max<qint64>(count, 0)};
}

} // namespace etcdscope
