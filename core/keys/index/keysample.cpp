// SPDX-License-Identifier: Apache-2.0
#include "core/keys/index/keysample.h"

#include <algorithm>
#include <functional>

namespace etcdscope {

KeySample drawSample(const KeyIndex &index)
{
    using Change = KeyIndex::NewestChange;
    constexpr size_t half = largestSample / 2;
    const qint64 distance = index.keyCount() / qint64(half) + 1;
    KeySample spread;
    KeySample newest; // a heap with the oldest in front
    qint64 number = 0;
    index.visit({}, [&](QByteArrayView key, const KeyIndex::Row &row) {
        if (key.size() > longestPrefix)
            return true;
        if (number++ % distance == 0) {
            spread.push_back({key.toByteArray(), row.modRevision, row.version});
        } else if (newest.size() < half || row.modRevision > newest.front().modRevision) {
            newest.push_back({key.toByteArray(), row.modRevision, row.version});
            std::ranges::push_heap(newest, std::greater(), &Change::modRevision);
            if (newest.size() > half) {
                std::ranges::pop_heap(newest, std::greater(), &Change::modRevision);
                newest.pop_back();
            }
        }
        return true;
    });
    spread.insert(spread.end(), newest.begin(), newest.end());
    return spread;
}

} // namespace etcdscope
