// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/seenchanges.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace etcdscope {

void SeenChanges::Change::assign(const EntryBatch &batch, qsizetype i, qint64 seenAt)
{
    item = batch.at(i);
    revision = item.modRevision;
    time = seenAt;
    key.resize(0);
    key.append(batch.key(i));
    // The v2 API cannot be asked for a value later.
    const bool keepsValue = item.version == 0 && !item.isDelete && item.cutBytes == 0;
    value = keepsValue ? std::optional(batch.value(i).toByteArray()) : std::nullopt;
}

void SeenChanges::add(const EntryBatch &batch)
{
    constexpr qsizetype mostOfBatch = 128;
    constexpr qsizetype longestKey = 256;
    constexpr size_t mostSeen = 20'000;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    for (qsizetype i = std::max<qsizetype>(batch.size() - mostOfBatch, 0); i < batch.size(); ++i) {
        if (batch.key(i).size() > longestKey)
            continue;
        // The oldest name lends its memory. Freed one by one, the names would leave small holes all over the
        // heap, which slow down every other allocation.
        Change change;
        if (m_changes.size() == mostSeen) {
            change = std::move(m_changes.front());
            m_changes.pop_front();
        }
        change.assign(batch, i, now);
        m_changes.push_back(std::move(change));
    }
}

} // namespace etcdscope
