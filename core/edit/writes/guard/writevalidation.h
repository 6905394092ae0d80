// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/base/async/stoptoken.h"
#include "core/edit/writes/guard/appchecker.h"
#include "core/edit/writes/stage/stagedchange.h"
#include "core/values/validation/validator.h"

// These calls validate writes. They never fail, and are not answered once the key space has closed.

namespace etcdscope {

class KeySpace;

/// Reads the loaded keys next to `key` in its folder. Answers with none after an error or three seconds.
[[nodiscard]] Call<Siblings> readSiblings(KeySpace &keys, const QByteArray &key);

/// A set of changes to check against the rules of apps.
struct AppCheck
{
    static constexpr qsizetype maxCount = 100'000;
    /// A placeholder id for the lease that a write with a TTL will be granted.
    static constexpr qint64 newLease = 1;

    KeyRanges bounds = {};                    ///< ranges that contain all changed keys
    std::function<AppChanges()> changes = {}; ///< runs on a worker
    qsizetype count = 1;                      ///< number of changes; above maxCount, none is checked
    bool onlyRemoves = false;

    /// `changes` must be sorted by key. They are checked as if the `earlier` changes were applied too.
    [[nodiscard]] static AppCheck of(const StagedChanges &changes, const StagedChanges &earlier = {});
    [[nodiscard]] static AppCheck of(const Write &write) { return of(StagedChanges{sharedChange({write})}); }
    [[nodiscard]] static AppCheck ofRemoval(const KeyRanges &keys);

    /// Whether a detected app may own a changed key. If not, a caller need not wait for run().
    [[nodiscard]] bool mayAffectKnownApp(const KeySpace &keys) const;
    /// True if mayAffectKnownApp(), or if the changes are few and may create an app.
    [[nodiscard]] bool isWorthRunning(const KeySpace &keys) const;
    /// See AppChecker::checkAgainstAppRules(). Finds nothing if the key space has no AppChecker.
    [[nodiscard]] Call<AppProblems> run(KeySpace &keys) const;
};

/// Returns the key, value and lease that result from `write`, which must not be a deletion.
[[nodiscard]] Entry entryOf(const Write &write);

/// Removes the problems of `key` from `apps`, and returns them combined with the `general` problems.
[[nodiscard]] Problems takeProblems(AppProblems &apps, const QByteArray &key, const Problems &general);

/// Adds the findings for one write to `report`: validation problems, the key's problems in `apps`, a lost
/// lease, and the number of changed secrets. Removes the key from `apps`. Call it on a worker.
void addWriteToReport(const Write &write, const Encoding &encoding, const Siblings &siblings,
                      AppProblems &apps, ProblemReport &report, CheckMode mode = {},
                      const StopToken &stop = {});
/// As addWriteToReport(), without counting changed secrets. For a caller that compares the values anyway.
void addWriteProblems(const Write &write, const Encoding &encoding, const Siblings &siblings,
                      AppProblems &apps, ProblemReport &report, CheckMode mode = {},
                      const StopToken &stop = {});

/// Validates the writes that change a value, except renames, on a worker. Cancelling stops the worker.
/// Sibling keys are read for the first 16 folders. The report also gets the problems that `apps` finds in
/// other keys that begin with `prefix`.
[[nodiscard]] Call<ProblemReport>
validateWrites(KeySpace &keys, std::vector<Write> writes,
               Call<AppProblems> apps = answered<AppProblems>(AppProblems()), const QByteArray &prefix = {},
               CheckMode mode = {});

/// As validateWrites(), for the writes of a run, with the rules of apps. It is the WriteGuard::Validator.
[[nodiscard]] Call<ProblemReport> validateRun(KeySpace &keys, std::shared_ptr<const Writes> writes);
/// As validateWrites(), for the writesToValidate() of `changes`.
[[nodiscard]] Call<ProblemReport> validateChanges(KeySpace &keys, const StagedChanges &changes,
                                                  Call<AppProblems> apps, const QByteArray &prefix = {},
                                                  CheckMode mode = {});

} // namespace etcdscope
