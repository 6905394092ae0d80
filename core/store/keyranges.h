// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/keyrange.h"

#include <QByteArrayList>

#include <vector>

namespace etcdscope {

/// A set of keys, stored as ranges in byte order. The ranges neither overlap nor touch, so equal sets compare
/// equal.
class KeyRanges final
{
public:
    KeyRanges() = default; ///< the empty set
    /// Implicit, because most sets have one range.
    KeyRanges(const KeyRange &range);
    explicit KeyRanges(std::vector<KeyRange> ranges);
    /// All keys that start with one of `prefixes`; all keys if the list is empty.
    [[nodiscard]] static KeyRanges prefixes(const QByteArrayList &prefixes);

    [[nodiscard]] bool isEmpty() const { return m_ranges.empty(); }
    [[nodiscard]] size_t size() const { return m_ranges.size(); }
    [[nodiscard]] const KeyRange &operator[](size_t i) const { return m_ranges[i]; }
    [[nodiscard]] const KeyRange &front() const { return m_ranges.front(); }
    [[nodiscard]] auto begin() const { return m_ranges.begin(); }
    [[nodiscard]] auto end() const { return m_ranges.end(); }

    [[nodiscard]] bool contains(QByteArrayView key) const;
    /// Whether the set contains all of `range`.
    [[nodiscard]] bool covers(const KeyRange &range) const;
    [[nodiscard]] KeyRanges within(const KeyRange &bounds) const;
    [[nodiscard]] KeyRanges within(const KeyRanges &others) const;
    /// Returns the union of both sets.
    [[nodiscard]] KeyRanges with(const KeyRanges &others) const;
    /// Returns the set without `range`, which is one of its ranges.
    [[nodiscard]] KeyRanges without(const KeyRange &range) const;
    /// Returns the keys of this set that are not in `others`.
    [[nodiscard]] KeyRanges minus(const KeyRanges &others) const;
    /// Returns the range that contains the key; null when there is none. The pointer is valid as long as the
    /// set.
    [[nodiscard]] const KeyRange *find(QByteArrayView key) const;
    /// Returns the range from the first key of the set to its last. The empty set gives an empty range.
    [[nodiscard]] KeyRange hull() const;

    friend bool operator==(const KeyRanges &, const KeyRanges &) = default;

private:
    std::vector<KeyRange> m_ranges;
};

} // namespace etcdscope
