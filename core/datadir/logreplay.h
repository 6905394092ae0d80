// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/requestoutcome.h"
#include "core/store/recovery.h"

#include <memory>
#include <optional>

namespace etcdscope {

class RaftLog;
struct SnapshotContents;
struct SnapshotProgress;

/// What etcd would make of the requests that its log has and its database lacks. It never changes, so threads
/// may share it.
class LogReplay final
{
public:
    /// The state after some of those requests.
    struct Reach
    {
        qint64 lastIndex = 0;
        qint64 requests = 0; ///< on top of the database
        qint64 revision = 0;
        qint64 keys = 0;
        bool isCutShort = false; ///< what follows is damaged or missing, or its outcome cannot be known
    };

    /// Works out all those requests, and applies to `contents` the ones that `apply` names. `contents` were
    /// just read, and still have both kinds of keys. Blocks. Null if it was cancelled.
    [[nodiscard]] static std::shared_ptr<const LogReplay> run(const RaftLog &log, SnapshotContents &contents,
                                                              RecoveryChoice::Apply apply,
                                                              SnapshotProgress &progress);

    /// What each choice gives, whichever was made. Apply::None is the database itself.
    [[nodiscard]] Reach reachOf(RecoveryChoice::Apply apply) const;
    /// Entries up to this index are agreed.
    [[nodiscard]] qint64 agreedIndex() const;
    /// Empty for an index that the database has applied, and past reachOf(Apply::All).
    [[nodiscard]] std::optional<RequestOutcome> outcomeOf(qint64 index) const;
};

} // namespace etcdscope
