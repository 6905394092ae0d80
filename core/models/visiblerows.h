// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/index/rowspan.h"

#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

/// The rows of a tree that are on screen, as ranges. The ranges stay on the same keys while rows come and go,
/// until the view sets new ones. Plain data, which a KeyTreeModel owns.
class VisibleRows final
{
public:
    /// std::nullopt means that no view has said what it shows.
    using Ranges = std::optional<std::vector<RowSpan>>;

    void setRanges(Ranges ranges) { m_ranges = std::move(ranges); }
    [[nodiscard]] const Ranges &ranges() const { return m_ranges; }
    /// A copy, which stays valid when the ranges change; empty for std::nullopt.
    [[nodiscard]] std::vector<RowSpan> toList() const { return m_ranges.value_or(std::vector<RowSpan>()); }
    /// False for std::nullopt.
    [[nodiscard]] bool contains(RowRef row) const;

    /// Rows were inserted, and now have the numbers `first` to `last`. Those inside a range join it.
    void insertRows(DirectoryId directory, int first, int last);
    /// Rows were removed. A range may become empty.
    void removeRows(DirectoryId directory, int first, int last);
    void removeDirectory(DirectoryId directory);
    /// All rows were removed.
    void removeAll();

private:
    Ranges m_ranges;
};

} // namespace etcdscope
