// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/condition.h"
#include "core/store/entry.h"
#include "core/store/keyrange.h"

#include <QByteArray>

#include <memory>
#include <optional>
#include <variant>
#include <vector>

namespace etcdscope {

/// Which lease a key has after a write.
struct LeaseChoice
{
    enum class Kind {
        Keep,   ///< the present lease; none if the key is new
        Detach, ///< no lease
        Attach, ///< the lease `id`
    };
    Kind kind = Kind::Keep;
    qint64 id = 0;

    [[nodiscard]] static LeaseChoice keep() { return {}; }
    [[nodiscard]] static LeaseChoice detach() { return {Kind::Detach, 0}; }
    [[nodiscard]] static LeaseChoice attach(qint64 id) { return {Kind::Attach, id}; }
    /// The same lease as another key has, or none if that has none. See KeyLease::stored().
    [[nodiscard]] static LeaseChoice of(KeyLease lease)
    {
        return lease != 0 ? attach(lease.stored()) : detach();
    }
};

/// Which time to live a key has after a write. For stores with a time to live for each key (v2).
struct TimeToLive
{
    enum class Kind {
        Keep, ///< the remaining time goes on; none if the key is new
        None,
        Seconds, ///< `seconds` from now
    };
    Kind kind = Kind::Keep;
    qint64 seconds = 0;

    [[nodiscard]] static TimeToLive keep() { return {}; }
    [[nodiscard]] static TimeToLive none() { return {Kind::None, 0}; }
    [[nodiscard]] static TimeToLive of(qint64 seconds) { return {Kind::Seconds, seconds}; }
};

/// Writes one key, or an explicit directory if the store has them.
struct PutStep
{
    QByteArray key;
    QByteArray value = {};
    LeaseChoice lease = {};
    bool keepValue = false; ///< do not write a value; only the revision, lease or time to live changes
    bool isNew = false;     ///< a condition says that the key does not exist: LeaseChoice::keep() means none
    bool wantPrevious = false;
    TimeToLive timeToLive = {};
    bool isDirectory = false; ///< with isNew: create a directory; with keepValue: change its time to live
    /// Do not notify watchers. Only with keepValue and a time to live, and if features().quietRefresh. Such a
    /// write does not count as activity of the user, see CallInfo::isAutomatic.
    bool quiet = false;
};

/// Deletes all keys of a range. With explicit directories, KeyRange::prefix() of a directory deletes the
/// directory and its contents, and KeyRange::single() deletes it only if it is empty.
struct RemoveStep
{
    KeyRange range;
    bool wantPrevious = false;
};

/// Reads a range inside a transaction.
struct ReadStep
{
    KeyRange range;
    bool keysOnly = false; ///< see StoreFeatures::leasesWithoutValues
    qint64 limit = 0;
    Position at = {}; ///< invalid = newest; otherwise it requires features().history
};

struct Transaction;

/// A transaction inside another one (etcd 3.3). Its conditions see the keys as they were before the outermost
/// transaction.
struct NestedStep
{
    std::shared_ptr<const Transaction> transaction; ///< never null
};

using Step = std::variant<PutStep, RemoveStep, ReadStep, NestedStep>;

/// If all conditions hold, the steps of `success` run, otherwise those of `failure`. All steps are one change
/// with one revision.
struct Transaction
{
    std::vector<Condition> conditions;
    std::vector<Step> success;
    std::vector<Step> failure;
    bool isAutomatic = false; ///< as CallInfo::isAutomatic

    [[nodiscard]] bool mutates() const;
};

struct StepResult
{
    std::vector<Entry> entries; ///< of a ReadStep, or the previous entries if the step wanted them
    qint64 removed = 0;         ///< how many keys a RemoveStep deleted
    qint64 count = 0; ///< how many keys the range of a ReadStep has, whatever its limit; 0 = not counted
    bool succeeded = false;             ///< of a NestedStep, as in TransactionResult
    std::vector<StepResult> steps = {}; ///< of a NestedStep
};

struct TransactionResult
{
    bool succeeded = false; ///< true: `success` ran; false: `failure` ran
    Position position;      ///< the revision of the change, or the one at which was read
    std::vector<StepResult> steps;
};

} // namespace etcdscope
