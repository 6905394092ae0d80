// SPDX-License-Identifier: Apache-2.0
#include "core/keys/seenchanges.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace etcdscope {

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
        QByteArray name;
        if (m_changes.size() == mostSeen) {
            name = std::move(m_changes.front().key);
            m_changes.pop_front();
            name.resize(0);
        }
        name.append(batch.key(i));
        m_changes.push_back({batch.at(i).modRevision, now, std::move(name)});
    }
}

} // namespace etcdscope
