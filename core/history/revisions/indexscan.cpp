// SPDX-License-Identifier: Apache-2.0
#include "core/history/revisions/indexscan.h"

#include "core/base/async/slicer.h"

namespace etcdscope {

Call<void> scanIndex(const KeyIndex &index, const KeyRanges &ranges, IndexVisitor visit)
{
    const Promise<void> promise;
    auto *const slicer = new Slicer;
    promise.onCancel([slicer] {
        slicer->cancel();
        slicer->deleteLater();
    });
    QObject::connect(slicer, &Slicer::finished, slicer, [slicer, promise] {
        slicer->deleteLater();
        promise.finish({});
    });
    const KeyRange hull = ranges.hull();
    slicer->start([&index, ranges, hull, visit = std::move(visit), next = hull.begin]() mutable {
        int left = 500;
        index.visit(QByteArray(next), [&](QByteArrayView key, const KeyIndex::Row &row) {
            if (!hull.contains(key))
                return false;
            if (--left == 0) {
                next = key.toByteArray();
                return false;
            }
            return (ranges.size() > 1 && !ranges.contains(key)) || visit(key, row);
        });
        return left == 0;
    });
    return promise.call();
}

} // namespace etcdscope
