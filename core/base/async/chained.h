// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QObject>

namespace etcdscope {

/// Makes one call of two. `next` gets the Result<T> of `first` and returns a Call<U>, whose answer is that of
/// the whole. Cancelling stops the step that is under way. The call is never answered if `context` ends
/// first.
template<class U, class T, class Next>
[[nodiscard]] Call<U> chained(Call<T> first, QObject *context, Next next)
{
    struct Steps
    {
        Call<T> first;
        Call<U> second;
    };
    const Promise<U> promise;
    const auto steps = std::make_shared<Steps>();
    promise.onCancel([steps] {
        steps->first.cancel();
        steps->second.cancel();
    });
    steps->first = std::move(first);
    steps->first.then(context, [promise, steps, context, next](Result<T> result) {
        steps->second = next(std::move(result));
        steps->second.then(context, [promise](Result<U> answer) { promise.finish(std::move(answer)); });
    });
    return promise.call();
}

/// Lets a call go on although nobody keeps it, but no longer than `context` lives. `then` gets the answer.
template<class T>
void letFinish(Call<T> call, QObject *context,
               std::type_identity_t<std::function<void(const Result<T> &)>> then = {})
{
    const auto kept = std::make_shared<Call<T>>(std::move(call));
    kept->then(context, [kept, then](const Result<T> &result) {
        if (then)
            then(result);
    });
}

} // namespace etcdscope
