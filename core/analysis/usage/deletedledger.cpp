// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/deletedledger.h"

#include <QByteArray>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <functional>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t ledgerPeriods = 24;
constexpr qint64 ledgerPeriodLength = 10'000; // milliseconds; merged periods are longer
constexpr size_t ledgerFolders = 256;         // the most folders in one period
constexpr size_t longestLedgerName = 256;

} // namespace

DeletedLedger::DeletedLedger(char separator)
    : m_separator(separator)
{
}

void DeletedLedger::Period::add(std::string_view folder, const Sum &sum)
{
    const auto found = folders.lower_bound(folder);
    if (found == folders.end() || found->first != folder) {
        folders.emplace_hint(found, folder, sum);
        return;
    }
    Sum &all = found->second;
    all.keys += sum.keys;
    all.puts += sum.puts;
    all.bytes += sum.bytes;
    all.firstRevision = std::min(all.firstRevision, sum.firstRevision);
    all.lastRevision = std::max(all.lastRevision, sum.lastRevision);
}

/// Returns the parent folder, or empty at the top level. A leading separator is not a folder of its own.
std::string_view DeletedLedger::parentOf(std::string_view folder) const
{
    const size_t at = folder.size() < 2 ? 0 : folder.rfind(m_separator, folder.size() - 2);
    return folder.substr(0, at == std::string_view::npos || at == 0 ? 0 : at + 1);
}

void DeletedLedger::add(QByteArrayView folder, const Sum &sum, qint64 time)
{
    if (m_periods.empty() || time - m_periods.back().began >= ledgerPeriodLength) {
        if (m_periods.size() == ledgerPeriods)
            joinTwoPeriods(time);
        m_periods.push_back({.began = time});
    }
    std::string_view name(folder.data(), size_t(folder.size()));
    while (name.size() > longestLedgerName)
        name = parentOf(name);
    m_periods.back().add(name, sum);
    if (m_periods.back().folders.size() > ledgerFolders)
        mergeSmallFolders(m_periods.back());
}

/// Merges the half of the folders that have the least data into their parents, until the period has at most
/// 3/4 of ledgerFolders. Among folders of equal size, those with longer names are merged first.
void DeletedLedger::mergeSmallFolders(Period &period) const
{
    using Place = decltype(period.folders)::iterator;
    const auto rank = [](Place place) {
        return std::pair(place->second.bytes + 100 * place->second.puts, -qint64(place->first.size()));
    };
    std::vector<Place> places;
    while (period.folders.size() > ledgerFolders * 3 / 4) {
        places.clear();
        for (auto place = period.folders.begin(); place != period.folders.end(); ++place) {
            if (!place->first.empty())
                places.push_back(place);
        }
        const auto half = places.begin() + std::ptrdiff_t(places.size() / 2);
        std::nth_element(places.begin(), half, places.end(),
                         [&rank](Place one, Place other) { return rank(one) < rank(other); });
        for (auto place = places.begin(); place != half; ++place) {
            period.add(parentOf((*place)->first), (*place)->second);
            period.folders.erase(*place);
        }
    }
}

/// Merges the two adjacent periods whose combined length is the smallest relative to their age.
void DeletedLedger::joinTwoPeriods(qint64 time)
{
    const auto coarseness = [this, time](size_t first) {
        return double(m_periods[first + 2].began - m_periods[first].began) /
               double(time - m_periods[first].began);
    };
    size_t best = 0;
    for (size_t first = 1; first + 2 < m_periods.size(); ++first) {
        if (coarseness(first) < coarseness(best))
            best = first;
    }
    for (const auto &[folder, sum] : m_periods[best + 1].folders)
        m_periods[best].add(folder, sum);
    if (m_periods[best].folders.size() > ledgerFolders)
        mergeSmallFolders(m_periods[best]);
    m_periods.erase(m_periods.begin() + std::ptrdiff_t(best + 1));
}

std::vector<WriteRates::Deleted> DeletedLedger::deletedAfter(Position oldest) const
{
    Period all;
    for (const Period &period : m_periods) {
        for (const auto &[folder, sum] : period.folders) {
            const double share = std::min(double(sum.lastRevision - oldest.value) /
                                              double(sum.lastRevision - sum.firstRevision + 1),
                                          1.0);
            const auto part = [share](qint64 whole) { return qint64(std::ceil(double(whole) * share)); };
            if (share > 0)
                all.add(folder, {.keys = part(sum.keys), .puts = part(sum.puts), .bytes = part(sum.bytes)});
        }
    }
    std::vector<WriteRates::Deleted> deleted;
    deleted.reserve(all.folders.size());
    for (const auto &[folder, sum] : all.folders)
        deleted.push_back({QByteArray::fromStdString(folder), sum.keys, sum.puts, sum.bytes});
    std::ranges::stable_sort(deleted, std::greater(), &WriteRates::Deleted::bytes);
    return deleted;
}

size_t DeletedLedger::memoryUsage() const
{
    constexpr size_t node = 4 * sizeof(void *) + sizeof(std::string) + sizeof(Sum);
    size_t bytes = 0;
    for (const Period &period : m_periods) {
        for (const auto &folder : period.folders)
            bytes += node + folder.first.capacity();
    }
    return bytes;
}

} // namespace etcdscope
