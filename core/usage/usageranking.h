// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/usage/usagereport.h"

#include <QByteArrayView>

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace etcdscope {

/// The number of keys that `figures` stand for; at least 1.
[[nodiscard]] inline qint64 keysCountedIn(const UsageFigures &figures)
{
    const qint64 keys = figures.keys + figures.deletedKeys;
    return keys > 1 ? keys : 1;
}

/// Keeps the names with the highest scores; among equal scores, the earlier ones. It reuses its memory, and
/// an offer takes constant time on average.
class UsageRanking final
{
public:
    struct Item
    {
        qint64 score = 0;
        std::string name = {};
        UsageFigures figures = {};
        qint64 tag = 0; ///< the caller's

        [[nodiscard]] UsageRow row(UsageRow::Kind kind) const;
    };

    explicit UsageRanking(size_t capacity)
        : m_capacity(capacity)
    {
    }

    /// Returns whether the name is kept for now. Scores are not negative.
    bool offer(qint64 score, QByteArrayView name, const UsageFigures &figures, qint64 tag = 0)
    {
        if (score <= m_floor)
            return false;
        keep(score, name, figures, tag);
        return true;
    }
    /// No kept name has a lower score.
    [[nodiscard]] qint64 floor() const { return m_floor; }
    void clear()
    {
        m_size = 0;
        m_floor = -1;
    }
    /// Lowers the capacity, and frees the memory beyond it.
    void shrink(size_t capacity);

    /// The highest score first. Valid until the next change.
    [[nodiscard]] std::span<const Item> sorted();
    [[nodiscard]] std::vector<UsageRow> rows(UsageRow::Kind kind);

private:
    void keep(qint64 score, QByteArrayView name, const UsageFigures &figures, qint64 tag);
    void trim();

    size_t m_capacity;
    std::vector<Item> m_items; // up to twice the capacity; those from m_size on are spare
    size_t m_size = 0;
    qint64 m_floor = -1;
};

/// The most storedBytes() first, then by name.
void sortUsageRows(std::vector<UsageRow> &rows);

/// Adds `key` unless `keys` has it.
void addUsageRowOnce(std::vector<UsageRow> &keys, UsageRow key);

/// Returns the row for what `listed` leaves of `count` things with these figures; std::nullopt = nothing.
[[nodiscard]] std::optional<UsageRow> restOfUsageRows(UsageRow::Kind kind, UsageFigures figures, qint64 count,
                                                      const std::vector<UsageRow> &listed);

} // namespace etcdscope
