// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/edit/guard/appchecker.h"
#include "core/edit/stage/stagedchange.h"
#include "core/validation/validator.h"

// Runs the validator for writes to a key space. The calls never fail, and are not answered after the key
// space has ended.

namespace etcdscope {

class KeySpace;

/// Reads the keys next to `key` in its folder, as far as the tree has them. Answers with no siblings if they
/// cannot be read within three seconds.
[[nodiscard]] Call<Siblings> readSiblings(KeySpace &keys, const QByteArray &key);

/// Changes that are judged together by the definitions of apps.
struct AppCheck
{
    static constexpr qsizetype maxCount = 100'000;
    /// Stands for the lease that a write with a TTL will be granted.
    static constexpr qint64 newLease = 1;

    KeyRanges bounds = {};                    ///< all changed keys are in them
    std::function<AppChanges()> changes = {}; ///< runs on a worker
    qsizetype count = 1;                      ///< above maxCount, the result is "not checked"
    bool onlyRemoves = false;

    /// `changes` are in order. They are judged as if `earlier` were applied with them.
    [[nodiscard]] static AppCheck of(const StagedChanges &changes, const StagedChanges &earlier = {});
    [[nodiscard]] static AppCheck of(const Write &write) { return of(StagedChanges{sharedChange({write})}); }
    [[nodiscard]] static AppCheck ofRemoval(const KeyRanges &keys);

    /// If not, run() finds problems only in an app that the changes create. So a caller can go on at once.
    [[nodiscard]] bool concerns(const KeySpace &keys) const;
    /// concerns(), or the changes are few and may create an app.
    [[nodiscard]] bool isWorthRunning(const KeySpace &keys) const;
    /// See AppChecker::check(). Finds nothing in a key space without one.
    [[nodiscard]] Call<AppProblems> run(KeySpace &keys) const;
};

/// Returns a key as a write that does not delete it leaves it.
[[nodiscard]] Entry entryOf(const Write &write);

/// Returns all problems of `key`, and removes it from `apps`.
[[nodiscard]] Problems takeProblems(AppProblems &apps, const QByteArray &key, const Problems &general);

/// Adds to `report` all that is wrong with one write: its problems, those that `apps` has for its key, a lost
/// lease, and changed secrets. Removes the key from `apps`. Call it on a worker.
void judgeWrite(const Write &write, const Encoding &encoding, const Siblings &siblings, AppProblems &apps,
                ProblemReport &report, CheckMode mode = {});
/// The same without counting the secrets, for a caller that compares the two values anyway.
void addWriteProblems(const Write &write, const Encoding &encoding, const Siblings &siblings,
                      AppProblems &apps, ProblemReport &report, CheckMode mode = {});

/// Judges the writes that give a key another value, on a worker, which cancelling stops. Renames and
/// unchanged values are left out. The siblings are read for the first 16 folders. The report also has what
/// `apps` finds for keys with `prefix`.
[[nodiscard]] Call<ProblemReport>
validateWrites(KeySpace &keys, std::vector<Write> writes,
               Call<AppProblems> apps = answered<AppProblems>(AppProblems()), const QByteArray &prefix = {},
               CheckMode mode = {});

/// The same for the writes of a run, with the rules of apps. It is the WriteGuard::Validator of a key space.
[[nodiscard]] Call<ProblemReport> validateRun(KeySpace &keys, std::shared_ptr<const Writes> writes);
/// The same for the writesToValidate() of `changes`.
[[nodiscard]] Call<ProblemReport> validateChanges(KeySpace &keys, const StagedChanges &changes,
                                                  Call<AppProblems> apps, const QByteArray &prefix = {},
                                                  CheckMode mode = {});

} // namespace etcdscope
