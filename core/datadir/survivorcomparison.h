// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/survivor.h"

#include <atomic>
#include <optional>
#include <vector>

namespace etcdscope {

/// Entries that one survivor has, and that would be lost by recovering the cluster from the chosen survivor.
struct SurvivorLoss
{
    size_t source = 0;           ///< the survivor that has the entries; may be the chosen one itself
    bool isAgreed = false;       ///< the entries are committed; if false, that is not known
    bool isSplit = false;        ///< the chosen survivor has different entries at these indexes
    bool isBehindDamage = false; ///< committed, but after WAL damage, so the source cannot apply them either

    qint64 entries = 0; ///< the number of lost WAL entries
    /// How many of the entries may write keys, leases or users. Empty unless all entries were found in a WAL.
    std::optional<qint64> requests = {};
    std::optional<qint64> revisions = {};
    std::vector<LostKey> keys = {}; ///< sorted by key
    bool mayLackKeys = false;
};

/// Compares the survivors of a lost quorum. Each size_t that identifies a survivor is an index in
/// `survivors`.
struct SurvivorComparison
{
    /// The first survivor that has a cluster ID defines the cluster. Reads from the WALs, so it blocks.
    /// Discard the result if it was cancelled.
    [[nodiscard]] static SurvivorComparison of(std::vector<Survivor> survivors,
                                               const std::atomic<bool> &isCancelled);

    std::vector<Survivor> survivors = {};
    /// For each survivor: what is lost if the cluster is recovered from it. An entry that several survivors
    /// have counts once. The list is empty for a survivor of another cluster.
    std::vector<std::vector<SurvivorLoss>> losses = {};

    /// The survivor with the newest log by Raft's rule: last term, then last index. It may have a flaw.
    std::optional<size_t> newest = {};
    /// The survivor without a flaw that has the highest keptIndex. Empty if all have a flaw, or if isSplit is
    /// set.
    std::optional<size_t> recommended = {};
    /// Survivors have applied different requests at the same index, as after an earlier --force-new-cluster.
    bool isSplit = false;

    std::vector<Member> members = {}; ///< the list of the survivor with the highest keptIndex that has one
    std::vector<Member> missing = {}; ///< the members that were not compared; they may have newer data
    bool isMajority = false;          ///< the survivors without a flaw are enough for a quorum
};

} // namespace etcdscope
