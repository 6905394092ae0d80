// SPDX-License-Identifier: Apache-2.0
#include "core/keys/index/keycount.h"

#include "core/base/async/foreachcall.h"
#include "core/store/listedpage.h"

namespace etcdscope {

Call<qint64> countKeys(KeyStore &store, const std::vector<PinnedRange> &ranges, QObject *owner)
{
    const auto keys = std::make_shared<qint64>();
    const auto count = [&store, ranges, owner, keys](size_t i) {
        const PinnedRange &next = ranges[ranges.size() - 1 - i];
        return withoutValue(listPage(store, {.range = next.range, .at = next.at, .countOnly = true}, owner),
                            [keys](const ListedPage &page) { *keys += page.total; });
    };
    return forEachCall(ranges.size(), 1, owner, count).transform([keys](const Result<void> &counted) {
        return counted ? Result<qint64>(*keys) : Result<qint64>(counted.error());
    });
}

} // namespace etcdscope
