// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/survivor.h"

#include <atomic>
#include <optional>
#include <vector>

namespace etcdscope {

/// What one survivor has, and a cluster that goes on from the chosen one would not have.
struct SurvivorLoss
{
    size_t source = 0;           ///< the survivor that has it; that may be the chosen one itself
    bool isAgreed = false;       ///< otherwise it is not known whether a client was told of success
    bool isSplit = false;        ///< the chosen one has other entries in its place
    bool isBehindDamage = false; ///< agreed, but the source cannot apply it either

    qint64 entries = 0; ///< of the log
    /// Those of the entries that may write keys, leases or users. Empty if no log has all the entries.
    std::optional<qint64> requests = {};
    std::optional<qint64> revisions = {};
    std::vector<LostKey> keys = {}; ///< sorted
    bool mayLackKeys = false;
};

/// The survivors of a lost quorum, side by side. All numbers of survivors are places in `survivors`.
struct SurvivorComparison
{
    /// The cluster is that of the first survivor that knows it. Reads from the logs, so it blocks. The result
    /// is of no use if it was cancelled.
    [[nodiscard]] static SurvivorComparison of(std::vector<Survivor> survivors,
                                               const std::atomic<bool> &isCancelled);

    std::vector<Survivor> survivors = {};
    /// For each survivor: what is lost if the cluster goes on from it. An entry that several have counts
    /// once. Nothing is known for a survivor of another cluster.
    std::vector<std::vector<SurvivorLoss>> losses = {};

    /// Which log is the newest by Raft's rule: the term of the last entry, then its index. It may have a
    /// flaw.
    std::optional<size_t> newest = {};
    /// The survivor without a flaw that keeps the most when it is forced to go on alone. Empty if all have a
    /// flaw, and after a split.
    std::optional<size_t> recommended = {};
    /// Survivors have applied different requests at the same index, as after an earlier --force-new-cluster.
    bool isSplit = false;

    std::vector<Member> members = {}; ///< as the survivor that keeps the most lists them; empty = not known
    std::vector<Member> missing = {}; ///< those of them that were not compared, and may be newer
    bool isMajority = false;          ///< the survivors without a flaw are enough for a quorum
};

} // namespace etcdscope
