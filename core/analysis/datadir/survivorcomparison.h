// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/survivor.h"
#include "core/base/async/stoptoken.h"

#include <optional>
#include <vector>

namespace etcdscope {

/// Entries that one survivor has, and that would be lost by recovering the cluster from the chosen survivor.
struct SurvivorLoss
{
    size_t source = 0;     ///< the survivor that has the entries; may be the chosen one itself
    bool isAgreed = false; ///< the entries are committed; if false, that is not known
    bool isSplit = false;  ///< the chosen survivor has different entries at these indexes
    /// The entries are committed, but follow damage in the source's WAL, so it cannot apply them either.
    bool isBehindDamage = false;

    qint64 entries = 0; ///< the number of lost WAL entries
    /// How many of the entries may write keys, leases or users. Empty unless all entries were found in a WAL.
    std::optional<qint64> requests = {};
    std::optional<qint64> revisions = {};
    std::vector<LostKey> keys = {}; ///< sorted by key
    bool mayLackKeys = false;
};

/// Compares the members that survived a lost quorum. A size_t identifies one by its index in `survivors`.
struct SurvivorComparison
{
    /// The first survivor that has a cluster ID defines the cluster. Reads from the WALs, so it blocks.
    /// Discard the result if it was cancelled.
    [[nodiscard]] static SurvivorComparison of(std::vector<Survivor> survivors, const StopToken &stop);

    std::vector<Survivor> survivors = {};
    /// For each survivor: what is lost if the cluster is recovered from it. An entry that several survivors
    /// have counts once. The list is empty for a survivor of another cluster.
    std::vector<std::vector<SurvivorLoss>> losses = {};

    /// The survivor with the newest log by Raft's rule: last term, then last index. It may have a flaw.
    std::optional<size_t> newest = {};
    /// The survivor with Flaw::None and the highest keptIndex. Empty if there is none, or if isSplit is set.
    std::optional<size_t> recommended = {};
    /// Survivors have applied different requests at the same index, as after an earlier --force-new-cluster.
    bool isSplit = false;

    /// The cluster's members, according to the most up-to-date survivor that knows them.
    std::vector<Member> members = {};
    std::vector<Member> missing = {}; ///< the members that were not compared; they may have newer data
    bool isMajority = false;          ///< the survivors without a flaw are enough for a quorum
};

} // namespace etcdscope
