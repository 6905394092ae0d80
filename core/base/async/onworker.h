// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/background.h"
#include "core/base/async/call.h"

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

/// The same for work that cannot fail: `done` gets what `work` returns, unless the call is cancelled first.
/// Keep the call in a member, and newer work drops the result of older work:
///
///     m_comparing = onWorker(this, [a, b] { return compare(a, b); }, [this](const Rows &rows) { … });
template<class Work, class Done> [[nodiscard]] Call<void> onWorker(QObject *context, Work work, Done done)
{
    const auto made = std::make_shared<std::optional<std::invoke_result_t<Work &>>>();
    auto making = [made, work = std::move(work)]() mutable {
        made->emplace(work());
        return Result<void>();
    };
    return onWorker<void>(context, std::move(making))
        .then(context, [made, done = std::move(done)](const Result<void> &) { done(std::move(**made)); });
}

} // namespace etcdscope
