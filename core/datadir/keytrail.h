// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/datadir/loggedrequest.h"
#include "core/datadir/requestoutcome.h"

#include <QByteArray>

#include <atomic>
#include <optional>
#include <vector>

namespace etcdscope {

class RequestOutcomes;
struct MemberFiles;

/// What one request of the write-ahead log does to one key. A transaction can have one for each branch.
struct KeyTouch
{
    /// For a request that the database lacks: what happens if it is applied.
    enum class Fate {
        Done,
        MayBeRefused,  ///< or, for a deletion, the key may not have been there
        BranchUnknown, ///< it stands in a transaction, which may have taken the other branch
        OtherBranch,
        Refused,
        NoChange,    ///< the request changed nothing, or the key was not there to be deleted
        Overwritten, ///< by a later leader
    };

    QByteArray key = {};
    bool isDelete = false;
    Fate fate = Fate::MayBeRefused;
    RequestOutcome::Branch branch =
        RequestOutcome::Branch::Unknown; ///< it stands in; Unknown = no transaction
    /// That a put writes. Empty for a deletion, for a put that keeps the value, and in a KeyTrail.
    std::optional<QByteArray> value = {};
    bool keepsValue = false;
    qint64 lease = 0; ///< that a put names

    [[nodiscard]] bool isPossible() const { return fate <= Fate::BranchUnknown; }
};

/// One row of the log in the trail of a key.
struct TrailStep
{
    qsizetype row = 0;
    qint64 index = 0;
    QByteArray user = {};
    LoggedRequest::Kind request = LoggedRequest::Kind::Put; ///< Put, Delete, Txn or RevokeLease
    RequestStatus status = RequestStatus::Applied;
    RequestOutcome outcome = {};
    KeyTouch touch = {};
    int place = 0; ///< tells the touches of one row apart
};

/// The requests that name a key, delete a range with it, or revoke its lease.
struct KeyTrail
{
    static constexpr size_t maxSteps = 10'000;

    std::vector<TrailStep> steps = {}; ///< in the order of the log
    bool isCut = false;                ///< these are only the newest
    bool hasGaps = false;              ///< entries are missing from the log, or could not be read
};

/// Reads the whole log. Blocks. Empty if it was cancelled.
[[nodiscard]] std::optional<KeyTrail> trailOf(const MemberFiles &files, const RequestOutcomes &outcomes,
                                              const QByteArray &key, const std::atomic<bool> &isCancelled);
/// The value that a step of a trail writes. Blocks. Empty if it writes none, or the file has changed.
[[nodiscard]] std::optional<QByteArray> valueOf(const MemberFiles &files, const TrailStep &step);

/// What a key had just before a request.
struct FormerValue
{
    enum class Source {
        Database,
        Log,          ///< the database does not have it
        Absent,       ///< the key did not exist
        OlderThanLog, ///< if the key existed
    };
    /// The first reason why the key may have had something else.
    enum class Doubt {
        None,
        MayBeRefused,  ///< the request that wrote it, or a later one
        BranchUnknown, ///< of the transaction that wrote it, or of a later one
        Damage,        ///< the database has lost versions, or this one is from a page that nothing points to
        GapInLog,
    };

    Source source = Source::OlderThanLog;
    Doubt doubt = Doubt::None;
    /// Empty without one, and past RowKeys::maxValueBytes. Then ask keysOfRow() for this key alone.
    std::optional<QByteArray> value = {};
    qint64 lease = 0;
    qint64 revision = 0;               ///< at which it was written; 0 = not known
    std::optional<qsizetype> row = {}; ///< that wrote it, or for Absent deleted it
    qint64 index = 0;                  ///< of that row
    QByteArray user = {};              ///< of that row
};

/// The keys that one request writes or deletes.
struct RowKeys
{
    static constexpr size_t maxKeys = 100'000;
    static constexpr qint64 maxValueBytes = 64 * 1024 * 1024; ///< of all former values

    struct Key
    {
        KeyTouch touch = {};
        FormerValue former = {};
    };

    std::vector<Key> keys = {}; ///< sorted; both branches of a transaction
    bool isCut = false;         ///< there are more than maxKeys
    /// It deletes a range or revokes a lease, which may have had keys that neither file knows any more.
    bool mayLackKeys = false;
};

/// With `only`, the result has that key alone. May read the log up to the row. Blocks. Empty if it was
/// cancelled.
[[nodiscard]] std::optional<RowKeys> keysOfRow(const MemberFiles &files, const RequestOutcomes &outcomes,
                                               qsizetype row, const std::atomic<bool> &isCancelled,
                                               const std::optional<QByteArray> &only = {});

} // namespace etcdscope
