// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QObject>

#include <functional>
#include <vector>

namespace etcdscope {

/// Makes the calls `start(0)` to `start(count - 1)` in this order, with at most `atOnce` under way. The first
/// error is the answer, and cancels the other calls. The call is never answered if `context` ends first.
[[nodiscard]] Call<void> forEachCall(size_t count, size_t atOnce, QObject *context,
                                     std::function<Call<void>(size_t)> start);

/// Makes the calls one after the other, as forEachCall() does.
[[nodiscard]] Call<void> inSequence(QObject *context, const std::vector<std::function<Call<void>()>> &steps);

/// Returns a call that succeeds when `call` does. `take` gets the value first.
template<class T>
[[nodiscard]] Call<void> withoutValue(Call<T> call,
                                      std::type_identity_t<std::function<void(const T &)>> take = {})
{
    return std::move(call).transform([take](const Result<T> &result) -> Result<void> {
        if (!result)
            return result.error();
        if (take)
            take(*result);
        return {};
    });
}

} // namespace etcdscope
