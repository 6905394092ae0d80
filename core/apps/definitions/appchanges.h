// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/appanalysis.h"
#include "core/base/async/stoptoken.h"
#include "core/edit/writes/guard/appchecker.h"

// Predicts the effect of writes and deletes on an app. These functions do no I/O; call them on a worker.

namespace etcdscope {

[[nodiscard]] bool isReferredTo(const AppDefinition &definition, const AppObjectType &type);

[[nodiscard]] bool touches(const AppChanges &changes, const QByteArray &prefix);

[[nodiscard]] SharedAnalysis withChanges(const AppAnalysis &before, const AppChanges &changes,
                                         const FormatRules &rules, const StopToken &stop = {});

/// Returns the problems that `changes` cause in one installation; see AppChecker::checkAgainstAppRules().
/// Removing an object that others still refer to gives one problem, at the removed key or folder.
[[nodiscard]] AppProblems problemsOfChanges(const AppAnalysis &before, const AppChanges &changes,
                                            const FormatRules &rules, const StopToken &stop = {});

} // namespace etcdscope
