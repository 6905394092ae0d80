// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/keys/index/keyindex.h"
#include "core/store/entry.h"

#include <QObject>

#include <memory>
#include <optional>
#include <span>

namespace etcdscope {

class KeyStore;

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

    /// Reads one or more keys from the start of `keys`. The batch has one item for each key that was read, in
    /// the same order. A key that does not exist becomes a deletion item.
    [[nodiscard]] Call<Batch> readSome(std::span<const QByteArray> keys);

private:
    KeyStore &m_store;
    size_t m_count = 32;
};

} // namespace etcdscope
