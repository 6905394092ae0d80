// SPDX-License-Identifier: Apache-2.0
#include "core/keys/seenchanges.h"

#include <QDateTime>

namespace etcdscope {

void SeenChanges::add(const EntryBatch &batch)
{
    constexpr qsizetype mostOfBatch = 128;
    constexpr qsizetype longestKey = 256;
    constexpr size_t mostSeen = 20'000;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    for (qsizetype i = std::max<qsizetype>(batch.size() - mostOfBatch, 0); i < batch.size(); ++i) {
        if (batch.key(i).size() <= longestKey)
            m_changes.push_back({batch.at(i).modRevision, now, batch.key(i).toByteArray()});
    }
    while (m_changes.size() > mostSeen)
        m_changes.pop_front();
}

} // namespace etcdscope
