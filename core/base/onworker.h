// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/background.h"
#include "core/base/call.h"

#include <QObject>

namespace etcdscope {

/// inBackground() as a call. `work` returns a T or a Result<T>. Cancelling drops the result, but does not
/// stop the work.
template<class T, class Work> [[nodiscard]] Call<T> onWorker(QObject *context, Work work)
{
    const Promise<T> promise;
    // The worker may be the last to hold the callback, and a promise has to end on this thread.
    auto *const holder = new QObject(context);
    const auto kept = std::make_shared<Promise<T>>(promise);
    QObject::connect(holder, &QObject::destroyed, holder, [kept] {});
    inBackground(holder, std::move(work), [holder, answer = kept.get()](Result<T> result) {
        holder->deleteLater();
        Promise<T>(*answer).finish(std::move(result));
    });
    return promise.call();
}

} // namespace etcdscope
