// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/pastchange.h"

#include "core/store/keyrange.h"

#include <algorithm>

namespace etcdscope {

qsizetype placeOf(const QList<PastChange> &changes, const QByteArray &key)
{
    const auto isBefore = [&key](const PastChange &change) { return change.key < key; };
    return std::partition_point(changes.begin(), changes.end(), isBefore) - changes.begin();
}

const PastChange *changeOf(const QList<PastChange> &changes, const QByteArray &key)
{
    const qsizetype place = placeOf(changes, key);
    return place < changes.size() && changes[place].key == key ? &changes[place] : nullptr;
}

qsizetype changesBelow(const QList<PastChange> &changes, const QByteArray &prefix)
{
    const QByteArray end = prefixSuccessor(prefix);
    return (end.isEmpty() ? changes.size() : placeOf(changes, end)) - placeOf(changes, prefix);
}

} // namespace etcdscope
