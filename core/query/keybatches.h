// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/keys/keyindex.h"
#include "core/store/entry.h"

#include <QObject>

#include <memory>
#include <optional>
#include <span>

namespace etcdscope {

class KeyStore;

/// What the index knows of a key.
[[nodiscard]] inline EntryBatch::Item indexedItem(const KeyIndex::Row &row)
{
    return {
        .modRevision = row.modRevision, .version = row.version, .lease = row.lease, .expires = row.expires};
}

/// std::nullopt = the index does not have the key.
[[nodiscard]] std::optional<EntryBatch::Item> indexedItem(const KeyIndex &index, QByteArrayView key);

/// Reads keys by name with their values, fewer at a time where the values are large.
class NamedKeyReader final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(NamedKeyReader)

public:
    using Batch = std::shared_ptr<const EntryBatch>;

    /// `store` is borrowed.
    explicit NamedKeyReader(KeyStore &store);

    /// Reads the first of `keys`, at least one. The batch has an item for each of those, in their order: a
    /// deletion if there is no such key.
    [[nodiscard]] Call<Batch> readSome(std::span<const QByteArray> keys);

private:
    KeyStore &m_store;
    size_t m_count = 32; // of the next reading
};

} // namespace etcdscope
