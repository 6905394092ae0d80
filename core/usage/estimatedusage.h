// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/preferences/formatrules.h"
#include "core/store/keyranges.h"
#include "core/store/maintenance.h"
#include "core/usage/usagesurvey.h"
#include "core/usage/writerates.h"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class KeySpace;
class Leases;
class Members;

/// Reads the current values of a store, and estimates its history from the versions of each key now and at
/// the oldest revision. It needs no more than the right to read keys, and opens no watch.
///
/// After a compaction it begins again. It leaves out the ranges that the server refuses, and fails with
/// ErrorKind::PermissionDenied if none is left.
class EstimatedUsage final : public UsageSurvey
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EstimatedUsage)

public:
    struct Choice
    {
        UsageRequest request = {};
        KeyRanges ranges = {};
        FormatRules rules = {};
        std::optional<MemberStatus> member = {}; ///< whose file is explained; empty = none tells its size
        std::vector<WriteRates::Deleted> deleted = {};
        /// Asks for `member` as it is now, whenever the survey begins. After an error the former status
        /// stays.
        std::function<Call<MemberStatus>()> askMember = {};
        /// The oldest revision as the caller knows it; 0 = not known. After a compaction beyond it, `deleted`
        /// is ignored.
        qint64 assumedOldest = 0;
        Members *members = nullptr; ///< borrowed; tells whether a proxy is in the way. Null = none is.
        Leases *leases = nullptr;   ///< borrowed; null = they are not counted
    };

    /// `keys` is borrowed. Its index may be empty.
    EstimatedUsage(KeySpace &keys, Choice choice);
    ~EstimatedUsage() override;

    void stop() override;
    [[nodiscard]] qint64 progress() const override;
    [[nodiscard]] qint64 total() const override;

private:
    class Private;

    std::unique_ptr<Private> d;
};

} // namespace etcdscope
