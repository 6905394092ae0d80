// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/requestoutcome.h"
#include "core/base/async/stoptoken.h"

#include <QByteArray>

#include <optional>
#include <vector>

namespace etcdscope {

class RequestOutcomes;
struct MemberFiles;

/// What one WAL request does to one key. A transaction can have one KeyTouch for each branch.
struct KeyTouch
{
    /// Whether the write took effect. For an unapplied request: whether it would take effect if applied.
    enum class Fate {
        Done,
        MayBeRefused,  ///< etcd may have rejected the request, or a delete may have found no key
        BranchUnknown, ///< the write is in a transaction that may have taken the other branch
        OtherBranch,
        Refused,
        NoChange,    ///< the request changed nothing, or the key was not there to be deleted
        Overwritten, ///< a later leader overwrote the WAL entry
    };

    QByteArray key = {};
    bool isDelete = false;
    Fate fate = Fate::MayBeRefused;
    /// The branch of the transaction that contains this write. Unknown if the request is not a transaction.
    RequestOutcome::Branch branch = RequestOutcome::Branch::Unknown;
    /// The value that a put writes. Empty for a deletion, for a put with ignore_value, and in a KeyTrail.
    std::optional<QByteArray> value = {};
    bool keepsValue = false;
    qint64 lease = 0;

    [[nodiscard]] bool mayHaveTakenEffect() const { return fate <= Fate::BranchUnknown; }
};

/// One write or lease revocation in the WAL that concerns the key of a KeyTrail.
struct TrailStep
{
    qsizetype row = 0;
    qint64 index = 0;
    QByteArray user = {};
    LoggedRequest::Kind request = LoggedRequest::Kind::Put; ///< Put, Delete, Txn or RevokeLease
    RequestStatus status = RequestStatus::Applied;
    RequestOutcome outcome = {};
    KeyTouch touch = {};
    int place = 0; ///< the position of this write in RequestWrites::writes
};

/// The WAL requests that put or delete one key, delete a range that contains it, or revoke its lease.
struct KeyTrail
{
    static constexpr size_t maxSteps = 10'000;

    std::vector<TrailStep> steps = {}; ///< in the order of the log
    bool isCut = false;                ///< only the newest maxSteps steps were kept
    bool hasGaps = false;              ///< entries are missing from the log, or could not be read
};

/// Reads the whole log. Blocks. Empty if it was cancelled.
[[nodiscard]] std::optional<KeyTrail> trailOf(const MemberFiles &files, const RequestOutcomes &outcomes,
                                              const QByteArray &key, const StopToken &stop);
/// The value that a step of a trail writes. Blocks. Empty if it writes none, or the file has changed.
[[nodiscard]] std::optional<QByteArray> valueOf(const MemberFiles &files, const TrailStep &step);

/// The value and lease that a key had just before a request.
struct FormerValue
{
    enum class Source {
        Database,
        Log,          ///< from an earlier put in the WAL; the database lacks that version
        Absent,       ///< the key did not exist
        OlderThanLog, ///< unknown; if the key existed, it was written before the WAL begins
    };
    /// Why the former value may be wrong. Only the first reason found is kept.
    enum class Doubt {
        None,
        MayBeRefused,  ///< etcd may have rejected the request that wrote the value, or a later one
        BranchUnknown, ///< the write, or a later one, is in a transaction whose branch is unknown
        Damage,        ///< the database is damaged, so a later change of the key may be lost
        GapInLog,
    };

    Source source = Source::OlderThanLog;
    Doubt doubt = Doubt::None;
    /// Empty if there is no value, or if RowKeys::maxValueBytes is used up. In the second case, call
    /// keysOfRow() with this key as `only`.
    std::optional<QByteArray> value = {};
    qint64 lease = 0;
    qint64 revision = 0;               ///< the revision that wrote the value; 0 = not known
    std::optional<qsizetype> row = {}; ///< the WAL row that wrote the value or, for Absent, deleted the key
    qint64 index = 0;                  ///< the raft index of `row`
    QByteArray user = {};              ///< the user who sent the request in `row`
};

/// The keys that one request writes or deletes.
struct RowKeys
{
    static constexpr size_t maxKeys = 100'000;
    /// The limit for the total size of the previous values that keysOfRow() loads.
    static constexpr qint64 maxValueBytes = 64 * 1024 * 1024;

    struct Key
    {
        KeyTouch touch = {};
        FormerValue former = {};
    };

    std::vector<Key> keys = {}; ///< sorted by key; includes both branches of a transaction
    bool isCut = false;         ///< the request has more than maxKeys keys
    /// The request deletes a range or revokes a lease, and may have removed keys that neither the database
    /// nor the WAL still has.
    bool mayLackKeys = false;
};

/// Finds the keys that the request in `row` writes, and their former values. `only` limits the result to one
/// key. May read the whole WAL up to the row. Blocks. Empty if it was cancelled.
[[nodiscard]] std::optional<RowKeys> keysOfRow(const MemberFiles &files, const RequestOutcomes &outcomes,
                                               qsizetype row, const StopToken &stop,
                                               const std::optional<QByteArray> &only = {});

} // namespace etcdscope
