// SPDX-License-Identifier: Apache-2.0
// The part of SnapshotContents that keeps certain and uncertain keys apart.
#include "core/client/snapshot/snapshotcontents.h"

#include <algorithm>
#include <cstddef>
#include <span>
#include <vector>

namespace etcdscope {

namespace {

/// For each version in a damaged database, whether it is shown with the certain keys or with the uncertain
/// keys. If a key is certain now, its versions up to its last uncertain one are shown with neither.
struct VersionKinds
{
    std::vector<bool> isOfCertain;
    std::vector<bool> isOfUncertain;
};

/// Also sets `loss.certainKeys` and `loss.uncertainKeys`.
VersionKinds kindsOfVersions(const VersionLog &log, const KeyOrder &order, DatabaseLoss &loss)
{
    std::vector<bool> isCertain(log.size());
    for (VersionNumber number = 0; number < log.size(); ++number)
        isCertain[number] = loss.isCertain(log.at(number).modRevision);

    VersionKinds kinds{std::vector<bool>(log.size()), std::vector<bool>(log.size())};
    loss.certainKeys = loss.uncertainKeys = 0;
    const std::span<const KeyOrder::Life> lives = order.within(KeyRange::all());
    bool isKeyCertain = false;
    bool isCertainSince = false; // this version and all later versions of the key are certain
    for (size_t i = lives.size(); i-- > 0;) {
        const auto [number, end] = lives[i];
        const bool isDelete = log.isDelete(number);
        const bool isLastOfKey =
            isDelete ? i + 1 == lives.size() || log.key(lives[i + 1].number) != log.key(number)
                     : end >= log.size();
        if (isLastOfKey) {
            isKeyCertain = isCertainSince = isCertain[number];
            (isKeyCertain ? loss.certainKeys : loss.uncertainKeys) += isDelete ? 0 : 1;
        }
        isCertainSince = isCertainSince && isCertain[number];
        kinds.isOfCertain[number] = isCertainSince;
        kinds.isOfUncertain[number] = !isKeyCertain;
    }
    return kinds;
}

} // namespace

bool SnapshotContents::keepChosenKeys(SnapshotProgress &progress)
{
    using enum RecoveryChoice::Keys;
    if (!facts.loss)
        return true;
    DatabaseLoss &loss = *facts.loss;
    const VersionKinds kinds = kindsOfVersions(log, order, loss);
    loss.shown = facts.choice.keys;
    if (loss.shown == Best)
        loss.shown = loss.certainKeys == 0 && loss.uncertainKeys > 0 ? Uncertain : Certain;
    if (loss.shown == Certain && loss.uncertainUpTo > 1)
        facts.compacted = std::max(facts.compacted, Position{loss.uncertainUpTo});

    const std::vector<bool> &isKept = loss.shown == Certain ? kinds.isOfCertain : kinds.isOfUncertain;
    if (loss.shown == Both || std::find(isKept.begin(), isKept.end(), false) == isKept.end())
        return !progress.stop.isStopped();
    const VersionLog all = takeLog();
    for (VersionNumber number = 0; number < all.size() && !progress.stop.isStopped(); ++number) {
        if (isKept[number])
            append(all.at(number));
    }
    return order.build(progress.stop);
}

} // namespace etcdscope
