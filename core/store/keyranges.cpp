// SPDX-License-Identifier: Apache-2.0
#include "core/store/keyranges.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

/// Bytes are compared unsigned, as etcd does.
bool isLess(const QByteArray &left, const QByteArray &right)
{
    return QByteArrayView(left) < QByteArrayView(right);
}

KeyRange intersection(const KeyRange &left, const KeyRange &right)
{
    const QByteArray &begin = isLess(left.begin, right.begin) ? right.begin : left.begin;
    const KeyBound one = boundOf(left);
    const KeyBound other = boundOf(right);
    const KeyBound &bound = endsBefore(other, one) ? other : one;
    return bound && isLess(*bound, begin) ? KeyRange::span(begin, begin) : rangeBetween(begin, bound);
}

} // namespace

KeyRanges::KeyRanges(const KeyRange &range)
{
    if (!range.isEmpty())
        m_ranges.push_back(range);
}

KeyRanges::KeyRanges(std::vector<KeyRange> ranges)
{
    std::erase_if(ranges, [](const KeyRange &range) { return range.isEmpty(); });
    std::ranges::sort(ranges, isLess, &KeyRange::begin);
    for (const KeyRange &range : ranges) {
        const KeyBound last = m_ranges.empty() ? KeyBound(QByteArray()) : boundOf(m_ranges.back());
        if (m_ranges.empty() || (last && isLess(*last, range.begin)))
            m_ranges.push_back(rangeBetween(range.begin, boundOf(range)));
        else if (endsBefore(last, boundOf(range)))
            m_ranges.back() = rangeBetween(m_ranges.back().begin, boundOf(range));
    }
}

KeyRanges KeyRanges::prefixes(const QByteArrayList &prefixes)
{
    if (prefixes.isEmpty())
        return KeyRange::all();
    std::vector<KeyRange> ranges;
    for (const QByteArray &prefix : prefixes)
        ranges.push_back(KeyRange::prefix(prefix));
    return KeyRanges(std::move(ranges));
}

const KeyRange *KeyRanges::find(QByteArrayView key) const
{
    const auto behind = std::ranges::upper_bound(
        m_ranges, key, std::less<>(), [](const KeyRange &range) { return QByteArrayView(range.begin); });
    if (behind == m_ranges.begin() || !std::prev(behind)->contains(key))
        return nullptr;
    return &*std::prev(behind);
}

bool KeyRanges::contains(QByteArrayView key) const
{
    return find(key);
}

bool KeyRanges::covers(const KeyRange &range) const
{
    if (range.isEmpty())
        return true;
    const KeyRange *around = find(range.begin);
    return around && !endsBefore(boundOf(*around), boundOf(range));
}

KeyRanges KeyRanges::within(const KeyRange &bounds) const
{
    KeyRanges both;
    const KeyBound end = boundOf(bounds);
    auto range = std::ranges::upper_bound(m_ranges, bounds.begin, isLess, &KeyRange::begin);
    if (range != m_ranges.begin())
        --range; // it may reach into the bounds
    for (; range != m_ranges.end() && (!end || isLess(range->begin, *end)); ++range) {
        if (const KeyRange shared = intersection(*range, bounds); !shared.isEmpty())
            both.m_ranges.push_back(shared);
    }
    return both;
}

KeyRanges KeyRanges::within(const KeyRanges &others) const
{
    KeyRanges both;
    for (const KeyRange &bounds : others) {
        const KeyRanges part = within(bounds);
        both.m_ranges.insert(both.m_ranges.end(), part.begin(), part.end());
    }
    return both;
}

KeyRanges KeyRanges::with(const KeyRanges &others) const
{
    std::vector<KeyRange> all = m_ranges;
    all.insert(all.end(), others.begin(), others.end());
    return KeyRanges(std::move(all));
}

KeyRanges KeyRanges::without(const KeyRange &range) const
{
    KeyRanges rest = *this;
    std::erase(rest.m_ranges, range);
    return rest;
}

KeyRanges KeyRanges::minus(const KeyRanges &others) const
{
    std::vector<KeyRange> gaps;
    KeyBound begin = QByteArray();
    for (const KeyRange &range : others) {
        gaps.push_back(KeyRange::span(*begin, range.begin));
        begin = boundOf(range); // only the last range can be without an end
    }
    if (begin)
        gaps.push_back(KeyRange::from(*begin));
    return within(KeyRanges(std::move(gaps)));
}

KeyRange KeyRanges::hull() const
{
    if (m_ranges.empty())
        return KeyRange::span({}, {});
    return m_ranges.size() == 1 ? front() : rangeBetween(front().begin, boundOf(m_ranges.back()));
}

} // namespace etcdscope
