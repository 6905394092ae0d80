// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/background.h"
#include "core/base/async/call.h"
#include "core/base/async/stoptoken.h"

#include <QObject>

namespace etcdscope {

namespace detail {

template<class Work> auto runWork(Work &work, [[maybe_unused]] const StopToken &stop)
{
    if constexpr (std::is_invocable_v<Work &>)
        return work();
    else
        return work(stop);
}

} // namespace detail

/// inBackground() as a call. `work` returns a T or a Result<T>. Cancelling the call drops the result, and so
/// does the end of `context`.
///
/// If `work` takes a `const StopToken &`, both also stop that token. So does the end of the call, so the
/// result must not keep the token. Work that takes no token always runs to its end, even if it has not begun
/// yet.
template<class T, class Work> [[nodiscard]] Call<T> onWorker(QObject *context, Work work)
{
    const Promise<T> promise;
    const auto source = std::make_shared<StopSource>();
    promise.onCancel([source] { source->stop(); });
    // The worker may be the last to hold the callback, and a promise has to end on this thread.
    auto *const holder = new QObject(context);
    const auto kept = std::make_shared<Promise<T>>(promise);
    QObject::connect(holder, &QObject::destroyed, holder, [kept, source] { source->stop(); });
    inBackground(
        holder,
        [work = std::move(work), stop = source->token()]() mutable { return detail::runWork(work, stop); },
        [holder, answer = kept.get()](Result<T> result) {
            holder->deleteLater();
            Promise<T>(*answer).finish(std::move(result));
        });
    return promise.call();
}

/// The same for work that cannot fail: `done` gets what `work` returns, unless the call is cancelled first.
/// Keep the call in a member, and newer work stops older work and drops its result:
///
///     m_comparing = onWorker(
///         this, [a, b](const StopToken &stop) { return compare(a, b, stop); },
///         [this](const Rows &rows) { … });
template<class Work, class Done> [[nodiscard]] Call<void> onWorker(QObject *context, Work work, Done done)
{
    const auto made = std::make_shared<std::optional<decltype(detail::runWork(work, StopToken()))>>();
    auto making = [made, work = std::move(work)](const StopToken &stop) mutable {
        made->emplace(detail::runWork(work, stop));
        return Result<void>();
    };
    return onWorker<void>(context, std::move(making))
        .then(context, [made, done = std::move(done)](const Result<void> &) { done(std::move(**made)); });
}

} // namespace etcdscope
