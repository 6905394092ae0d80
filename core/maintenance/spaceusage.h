// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"

#include <map>
#include <vector>

namespace etcdscope {

/// Adds up the bytes of keys and their values, by folder. Folders are those of KeyIndex.
///
/// The memory is bounded: among very many folders the small ones are not listed, but they count in their
/// parents. Every figure that is listed is exact.
class SpaceUsage final
{
public:
    static constexpr size_t mostKeys = 100; ///< in each ranking

    /// A folder with all that is below it, or one key.
    struct Item
    {
        QByteArray name;
        qint64 bytes = 0;
        qint64 keys = 0;
        qint64 writes = 0; ///< the sum of the keys' versions

        void add(const Item &other);
    };

    explicit SpaceUsage(char separator)
        : m_separator(separator)
    {
    }

    /// `batch` has keys that follow each other in the store. Batches may come in any order.
    void add(const EntryBatch &batch);

    /// An empty prefix gives the sum of all keys.
    [[nodiscard]] Item folder(const QByteArray &prefix) const;
    /// The `most` largest folders directly in `prefix`, largest first.
    [[nodiscard]] std::vector<Item> foldersIn(const QByteArray &prefix, size_t most) const;
    [[nodiscard]] QByteArray parentOf(const QByteArray &prefix) const;
    [[nodiscard]] const std::vector<Item> &largest() const { return m_largest; }
    [[nodiscard]] const std::vector<Item> &mostWritten() const { return m_mostWritten; }

private:
    void keep(const QByteArray &parent, const Item &part);

    char m_separator;
    Item m_total;
    std::map<std::pair<QByteArray, QByteArray>, Item> m_folders; // by parent and name
    std::vector<Item> m_largest;
    std::vector<Item> m_mostWritten;
};

} // namespace etcdscope
