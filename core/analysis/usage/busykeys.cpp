// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/busykeys.h"

#include "core/analysis/usage/writerates.h"

#include <QtNumeric>

#include <algorithm>
#include <functional>
#include <span>
#include <tuple>

namespace etcdscope {

namespace {

BusyKey busyKeyOf(const WriteRate &rate)
{
    return {.name = rate.name,
            .isFolder = rate.isFolder,
            .changes = rate.now.writes + rate.now.deletes,
            .bytes = rate.now.bytes,
            .sameValues = rate.sameValues,
            .uncompared = rate.uncompared};
}

/// Lists the parts of `whole` that stand out, and then the rest of it. `parts` are the keys and folders
/// inside it, the busiest first, and each folder before its contents.
void listBusyParts(BusyKey whole, std::span<BusyKey> parts, std::vector<BusyKey> &listed)
{
    // Up to six equally busy parts are listed separately. At the top level, all are.
    const double minShare = whole.name.isEmpty() ? 0 : 0.15;
    while (!parts.empty() && parts.front().changes >= minShare * whole.changes) {
        const BusyKey part = parts.front();
        parts = parts.subspan(1);
        const auto outside = std::ranges::stable_partition(
            parts, [&part](const BusyKey &one) { return part.isFolder && one.name.startsWith(part.name); });
        listBusyParts(part, parts.first(parts.size() - outside.size()), listed);
        parts = parts.last(outside.size());
        whole.isRest = true;
        for (const auto rate :
             {&BusyKey::changes, &BusyKey::bytes, &BusyKey::sameValues, &BusyKey::uncompared}) {
            constexpr double roundingError = 0.001; // far less than one change a minute
            whole.*rate = whole.*rate - part.*rate < roundingError ? 0 : whole.*rate - part.*rate;
        }
    }
    if (whole.changes > 0)
        listed.push_back(whole);
}

} // namespace

double BusyKey::sameValueShare() const
{
    return 10 * uncompared > changes ? qQNaN() : std::min(sameValues / (changes - uncompared), 1.0);
}

std::vector<BusyKey> busiestKeys(const WriteRates &rates, qint64 now)
{
    constexpr size_t maxLeaders = 100;
    std::vector<BusyKey> leaders;
    for (const WriteRate &rate : rates.topWriters(maxLeaders, now))
        leaders.push_back(busyKeyOf(rate));
    std::ranges::sort(leaders, {}, [](const BusyKey &one) {
        return std::tuple(-one.changes, QByteArrayView(one.name), !one.isFolder);
    });
    std::vector<BusyKey> listed;
    listBusyParts(busyKeyOf(rates.total(now)), leaders, listed);
    std::ranges::stable_sort(listed, std::greater(), &BusyKey::changes);
    return listed;
}

} // namespace etcdscope
