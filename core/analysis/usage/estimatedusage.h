// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/usage/usagesurvey.h"
#include "core/analysis/usage/writerates.h"
#include "core/store/keyranges.h"
#include "core/store/maintenance.h"
#include "core/values/preferences/formatrules.h"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class KeySpace;
class Leases;
class Members;

struct EstimateChoice
{
    UsageRequest request = {};
    KeyRanges ranges = {};
    FormatRules rules = {};
    std::optional<MemberStatus> member = {}; ///< the member whose DB size is broken down, if known
    std::vector<WriteRates::Deleted> deleted = {};
    /// Called at the start of each attempt to update `member`. If it fails, `member` is unchanged.
    std::function<Call<MemberStatus>()> askMember = {};
    /// The oldest revision as far as the caller knows; 0 = not known. If etcd has compacted further,
    /// `deleted` is outdated and is ignored.
    qint64 assumedOldest = 0;
    Members *members = nullptr; ///< borrowed; used to detect a gRPC proxy; null = assume none
    Leases *leases = nullptr;   ///< borrowed; null = leases are not counted
};

/// Reads the current values of a store, and estimates its history from each key's version now and at the
/// oldest revision. It needs only the right to read keys, and opens no watch.
///
/// A compaction restarts the estimate. Ranges that the server refuses are left out. If it refuses all of
/// them, the estimate fails with ErrorKind::PermissionDenied. `keys` is borrowed. Its index may be empty.
[[nodiscard]] std::unique_ptr<UsageSurvey> estimateUsage(KeySpace &keys, EstimateChoice choice);

} // namespace etcdscope
