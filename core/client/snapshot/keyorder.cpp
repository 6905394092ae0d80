// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/keyorder.h"

#include <QtEndian>

#include <algorithm>
#include <array>
#include <future>
#include <numeric>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

constexpr VersionNumber never = VersionLog::mostVersions + 1;
constexpr qsizetype digitBytes = 7;
constexpr uchar goesOn = digitBytes + 1;

struct Sortable
{
    quint64 digit = 0;
    VersionNumber number = 0;
    bool hasLaterVersion = false;
};

/// Sortables whose keys have the same first `depth` bytes.
struct Group
{
    std::span<Sortable> items;
    qsizetype depth = 0;
};

/// The next seven bytes of a key as a number with the same order. Its last byte says how many of them the key
/// has, or that the key goes on.
quint64 digitOf(QByteArrayView rest)
{
    if (rest.size() > digitBytes)
        return (qFromBigEndian<quint64>(rest.data()) & ~quint64(0xff)) | goesOn;
    std::array<char, 8> bytes{};
    std::copy(rest.begin(), rest.end(), bytes.begin());
    bytes.back() = char(rest.size());
    return qFromBigEndian<quint64>(bytes.data());
}

/// The keys lie scattered in memory, so they are asked for ahead.
void readDigits(const VersionLog &log, std::span<Sortable> items, qsizetype depth)
{
    constexpr size_t ahead = 16;
    for (size_t i = 0; i < items.size() + 2 * ahead; ++i) {
        if (i < items.size())
            log.expectAddress(items[i].number);
        if (i >= ahead && i - ahead < items.size())
            log.expectKey(items[i - ahead].number);
        if (i >= 2 * ahead)
            items[i - 2 * ahead].digit = digitOf(log.key(items[i - 2 * ahead].number).sliced(depth));
    }
}

/// Sorts by digit, and keeps the order of equal digits. `spare` has room for all items.
void sortByDigit(std::span<Sortable> items, std::vector<Sortable> &spare)
{
    constexpr size_t fewItems = 64;
    if (std::ranges::is_sorted(items, {}, &Sortable::digit))
        return;
    if (items.size() < fewItems) {
        std::ranges::sort(items, [](const Sortable &one, const Sortable &other) {
            return one.digit != other.digit ? one.digit < other.digit : one.number < other.number;
        });
        return;
    }
    quint64 differing = 0;
    for (const Sortable &item : items)
        differing |= item.digit ^ items.front().digit;
    spare.resize(std::max(spare.size(), items.size()));
    std::span<Sortable> from = items;
    std::span<Sortable> to(spare.data(), items.size());
    for (int shift = 0; shift < 64; shift += 8) { // a radix sort over the bytes that differ
        if (uchar(differing >> shift) == 0)
            continue;
        std::array<size_t, 256> places{};
        for (const Sortable &item : from)
            ++places[uchar(item.digit >> shift)];
        std::exclusive_scan(places.begin(), places.end(), places.begin(), size_t(0));
        for (const Sortable &item : from)
            to[places[uchar(item.digit >> shift)]++] = item;
        std::swap(from, to);
    }
    if (from.data() != items.data())
        std::ranges::copy(from, items.begin());
}

/// Sorts the group by its next digit. Adds the parts that still have to be sorted to `waiting`.
void split(const VersionLog &log, Group group, std::vector<Sortable> &spare, std::vector<Group> &waiting)
{
    const auto [items, depth] = group;
    readDigits(log, items, depth);
    sortByDigit(items, spare);
    for (size_t begin = 0, end = 0; begin < items.size(); begin = end) {
        while (end < items.size() && items[end].digit == items[begin].digit)
            ++end;
        if (uchar(items[begin].digit) != goesOn) {
            for (Sortable &item : items.subspan(begin, end - begin - 1))
                item.hasLaterVersion = true;
        } else if (end - begin > 1) {
            waiting.push_back({items.subspan(begin, end - begin), depth + digitBytes});
        }
    }
}

void sortGroups(const VersionLog &log, std::vector<Group> waiting, const StopToken &stop)
{
    std::vector<Sortable> spare;
    while (!waiting.empty() && !stop.isStopped()) {
        const Group group = waiting.back();
        waiting.pop_back();
        split(log, group, spare, waiting);
    }
}

/// Splits the group in the middle until none is left there. Then each half of a large log gets a thread.
bool sortAll(const VersionLog &log, std::span<Sortable> all, const StopToken &stop)
{
    constexpr size_t worthAThread = 20'000;
    const Sortable *const middle = all.data() + all.size() / 2;
    std::vector<Group> left;
    std::vector<Group> right;
    for (std::optional<Group> next = Group{all, 0}; next && !stop.isStopped();) {
        std::vector<Sortable> spare;
        std::vector<Group> parts;
        split(log, *std::exchange(next, std::nullopt), spare, parts);
        for (const Group &part : parts) {
            if (part.items.data() >= middle)
                right.push_back(part);
            else if (part.items.data() + part.items.size() <= middle)
                left.push_back(part);
            else
                next = part;
        }
    }
    std::future<void> other =
        std::async(all.size() < worthAThread ? std::launch::deferred : std::launch::async,
                   [&] { sortGroups(log, std::move(left), stop); });
    sortGroups(log, std::move(right), stop);
    other.get();
    return !stop.isStopped();
}

} // namespace

/// Comparing whole keys would fetch two of them from memory for each comparison. Sorting by digits fetches a
/// key once for seven bytes.
bool KeyOrder::build(const StopToken &stop)
{
    m_lives = std::vector<Life>();
    std::vector<Sortable> all(m_log.size());
    for (VersionNumber number = 0; number < m_log.size(); ++number)
        all[number].number = number;
    if (!sortAll(m_log, all, stop))
        return false;
    m_lives.reserve(all.size());
    for (size_t i = 0; i < all.size(); ++i) {
        const VersionNumber number = all[i].number;
        const VersionNumber next = all[i].hasLaterVersion ? all[i + 1].number : never;
        m_lives.push_back({number, m_log.isDelete(number) ? number : next});
    }
    return true;
}

const KeyOrder::Life *KeyOrder::lowerBound(QByteArrayView key, VersionNumber number) const
{
    const auto bytes = [](QByteArrayView view) { return std::string_view(view.data(), size_t(view.size())); };
    return std::partition_point(m_lives.data(), m_lives.data() + m_lives.size(), [&](const Life &life) {
        const int order = bytes(m_log.key(life.number)).compare(bytes(key));
        return order < 0 || (order == 0 && life.number < number);
    });
}

std::span<const KeyOrder::Life> KeyOrder::within(const KeyRange &range) const
{
    const Life *const begin = lowerBound(range.begin, 0);
    const Life *const end = range.extent == KeyRange::Extent::Single ? lowerBound(range.begin, never)
                            : range.extent == KeyRange::Extent::Span ? lowerBound(range.end, 0)
                                                                     : m_lives.data() + m_lives.size();
    return {begin, std::max(begin, end)};
}

std::optional<VersionNumber> KeyOrder::before(VersionNumber number) const
{
    const Life *const life = lowerBound(m_log.key(number), number);
    const bool hasFormer = life != m_lives.data() && life[-1].end == number;
    return hasFormer ? std::optional(life[-1].number) : std::nullopt;
}

bool KeyOrder::isNewest(VersionNumber number) const
{
    return lowerBound(m_log.key(number), number)->end == never;
}

} // namespace etcdscope
