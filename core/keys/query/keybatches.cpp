// SPDX-License-Identifier: Apache-2.0
#include "core/keys/query/keybatches.h"

#include "core/base/async/chained.h"
#include "core/base/steadytime.h"
#include "core/store/readsteps.h"

#include <algorithm>
#include <vector>

namespace etcdscope {

namespace {

constexpr size_t maxNamedKeys = 512;
constexpr size_t namedKeyBytes = 2 * 1024 * 1024;

NamedKeyReader::Batch batchOfNamedKeys(const std::vector<QByteArray> &keys, const std::vector<Entry> &entries)
{
    const auto batch = std::make_shared<EntryBatch>();
    const qint64 now = steadyNow();
    auto entry = entries.begin();
    for (const QByteArray &key : keys) {
        while (entry != entries.end() && entry->kind != Entry::Kind::Value)
            ++entry;
        if (entry == entries.end() || entry->key != key) {
            batch->append(key, {}, {.isDelete = true});
            continue;
        }
        batch->append(key, entry->value,
                      {.createRevision = entry->createRevision,
                       .modRevision = entry->modRevision,
                       .version = entry->version,
                       .lease = entry->lease,
                       .expires = entry->timeToLive ? now + *entry->timeToLive * 1'000 : 0});
        ++entry;
    }
    return batch;
}

} // namespace

std::optional<EntryBatch::Item> indexedItem(const KeyIndex &index, QByteArrayView key)
{
    const std::optional<RowRef> found = index.find(key);
    if (!found)
        return std::nullopt;
    const KeyIndex::Row row = index.row(*found);
    return row.isGoing || row.isDirectory() ? std::nullopt : std::optional(indexedItem(row));
}

NamedKeyReader::NamedKeyReader(KeyStore &store)
    : m_store(store)
{
}

Call<NamedKeyReader::Batch> NamedKeyReader::readSome(std::span<const QByteArray> keys)
{
    keys = keys.first(std::min(keys.size(), m_count));
    const std::vector<QByteArray> some(keys.begin(), keys.end());
    return chained<Batch>(
        readKeys(m_store, some, {}, DeniedKeys::Fail), this,
        [this, some](const Result<std::vector<Entry>> &entries) {
            if (!entries && entries.error().kind == ErrorKind::TooLarge && some.size() > 1) {
                m_count = 1;
                return readSome(some);
            }
            if (!entries)
                return answered<Batch>(entries.error());
            const Batch batch = batchOfNamedKeys(some, *entries);
            const size_t fitting = namedKeyBytes * some.size() / size_t(batch->memorySize());
            m_count = std::clamp<size_t>(fitting, 1, std::min(2 * m_count, maxNamedKeys));
            return answered<Batch>(batch);
        });
}

} // namespace etcdscope
