// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/foreachcall.h"

#include <map>
#include <memory>

namespace etcdscope {

namespace {

struct CallSeries
{
    size_t count;
    QObject *context;
    std::function<Call<void>(size_t)> start;
    size_t next = 0;
    std::map<size_t, Call<void>> running = {};
    Promise<void> promise = {};
};

void startNextCall(const std::shared_ptr<CallSeries> &series)
{
    const size_t index = series->next++;
    series->running[index] =
        series->start(index).then(series->context, [series, index](const Result<void> &result) {
            series->running.erase(index);
            if (!result)
                series->running.clear();
            else if (series->next < series->count)
                startNextCall(series);
            if (series->running.empty())
                series->promise.finish(result);
        });
}

} // namespace

Call<void> forEachCall(size_t count, size_t atOnce, QObject *context, std::function<Call<void>(size_t)> start)
{
    if (count == 0)
        return answered<void>({});
    const auto series = std::make_shared<CallSeries>(CallSeries{count, context, std::move(start)});
    series->promise.onCancel([series] { series->running.clear(); });
    while (series->next < std::min(count, atOnce))
        startNextCall(series);
    return series->promise.call();
}

Call<void> inSequence(QObject *context, const std::vector<std::function<Call<void>()>> &steps)
{
    return forEachCall(steps.size(), 1, context, [steps](size_t index) { return steps[index](); });
}

} // namespace etcdscope
