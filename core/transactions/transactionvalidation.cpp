// SPDX-License-Identifier: Apache-2.0
#include "core/transactions/transactionvalidation.h"

#include "core/base/chained.h"
#include "core/edit/guard/writevalidation.h"
#include "core/edit/keyspace.h"
#include "core/store/readsteps.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace etcdscope {

std::vector<Write> putsOf(const Transaction &transaction)
{
    std::vector<Write> writes;
    for (const std::vector<Step> *const steps : {&transaction.success, &transaction.failure}) {
        for (const Step &step : *steps) {
            if (const auto *const nested = std::get_if<NestedStep>(&step))
                std::ranges::move(putsOf(*nested->transaction), std::back_inserter(writes));
            else if (const auto *const put = std::get_if<PutStep>(&step);
                     put && !put->keepValue && !put->isDirectory)
                writes.push_back({.key = put->key, .value = put->value});
        }
    }
    return writes;
}

Call<ProblemReport> validateTransaction(KeySpace &keys, const Transaction &transaction)
{
    const std::vector<Write> puts = putsOf(transaction);
    if (puts.empty())
        return answered<ProblemReport>(ProblemReport());
    std::vector<QByteArray> names;
    std::ranges::transform(puts, std::back_inserter(names), &Write::key);
    return chained<ProblemReport>(
        readKeys(keys.store(), names), &keys, [&keys, puts](const Result<std::vector<Entry>> &read) {
            std::vector<Write> writes = puts;
            for (size_t i = 0; read && i < writes.size(); ++i) {
                if (const auto found = std::ranges::find(*read, writes[i].key, &Entry::key);
                    found != read->end())
                    writes[i].expected = *found;
            }
            return validateWrites(keys, std::move(writes));
        });
}

} // namespace etcdscope
