// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/copiedkeys.h"

#include <QHashFunctions>

namespace etcdscope {

CopiedKeys::Version CopiedKeys::Version::of(qint64 modRevision, QByteArrayView value)
{
    return {modRevision, qHash(value)};
}

std::vector<bool> CopiedKeys::unchangedIn(const EntryBatch &batch) const
{
    std::vector<bool> unchanged(size_t(batch.size()));
    for (qsizetype i = 0; i < batch.size(); ++i) {
        const QByteArray key = batch.key(i).toByteArray();
        const auto copied = m_keys.lower_bound(key);
        if (copied == m_keys.end())
            continue;
        unchanged[size_t(i)] =
            batch.at(i).kind == Entry::Kind::Directory
                ? copied->first.startsWith(key)
                : copied->first == key &&
                      copied->second == Version::of(batch.at(i).modRevision, batch.value(i));
    }
    return unchanged;
}

} // namespace etcdscope
