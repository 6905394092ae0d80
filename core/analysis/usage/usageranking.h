// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usagereport.h"

#include <QByteArrayView>

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace etcdscope {

[[nodiscard]] inline qint64 keysCountedIn(const UsageFigures &figures)
{
    const qint64 keys = figures.keys + figures.deletedKeys;
    return keys > 1 ? keys : 1;
}

/// Keeps the `capacity` names with the highest scores. On a tie at the cutoff, a new name loses. Adding takes
/// amortized constant time, and memory is reused.
class UsageRanking final
{
public:
    struct Item
    {
        qint64 score = 0;
        std::string name = {};
        UsageFigures figures = {};
        qint64 tag = 0; ///< for the caller's own use

        [[nodiscard]] UsageRow row(UsageRow::Kind kind) const;
    };

    explicit UsageRanking(size_t capacity)
        : m_capacity(capacity)
    {
    }

    /// Returns whether the name was added. Higher scores may still displace it. Scores are not negative.
    bool addIfHighEnough(qint64 score, QByteArrayView name, const UsageFigures &figures, qint64 tag = 0)
    {
        if (score <= m_floor)
            return false;
        appendItem(score, name, figures, tag);
        return true;
    }
    /// A new name needs a higher score than this to be added. No kept name has a lower score.
    [[nodiscard]] qint64 cutoffScore() const { return m_floor; }
    void clear()
    {
        m_size = 0;
        m_floor = -1;
    }
    void shrink(size_t capacity);

    /// The highest score first. Valid until the next change.
    [[nodiscard]] std::span<const Item> sorted();
    [[nodiscard]] std::vector<UsageRow> rows(UsageRow::Kind kind);

private:
    void appendItem(qint64 score, QByteArrayView name, const UsageFigures &figures, qint64 tag);
    void trim();

    size_t m_capacity;
    std::vector<Item> m_items; // only the first m_size are in use; up to twice the capacity
    size_t m_size = 0;
    qint64 m_floor = -1;
};

/// The most storedBytes() first, then by name.
void sortUsageRows(std::vector<UsageRow> &rows);

void addUsageRowOnce(std::vector<UsageRow> &keys, UsageRow key);

/// Returns the remainder row: `figures` and `count` minus the `listed` rows; std::nullopt if nothing is left.
[[nodiscard]] std::optional<UsageRow> restOfUsageRows(UsageRow::Kind kind, UsageFigures figures, qint64 count,
                                                      const std::vector<UsageRow> &listed);

} // namespace etcdscope
