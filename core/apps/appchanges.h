// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/appanalysis.h"
#include "core/edit/guard/appchecker.h"

// What changes would do to an app. Nothing here does I/O; call it on a worker.

namespace etcdscope {

/// Whether a field of the definition can refer to an object of this type.
[[nodiscard]] bool isReferredTo(const AppDefinition &definition, const AppObjectType &type);

/// Whether the changes write or remove a key that begins with `prefix`.
[[nodiscard]] bool touches(const AppChanges &changes, const QByteArray &prefix);

/// Returns the analysis after the changes.
[[nodiscard]] SharedAnalysis withChanges(const AppAnalysis &before, const AppChanges &changes,
                                         const FormatRules &rules,
                                         const std::atomic<bool> *isCancelled = nullptr);

/// Returns what AppChecker::check() answers for one installation. A target that is removed while it is in use
/// has one problem, at its key or folder.
[[nodiscard]] AppProblems problemsOfChanges(const AppAnalysis &before, const AppChanges &changes,
                                            const FormatRules &rules,
                                            const std::atomic<bool> *isCancelled = nullptr);

} // namespace etcdscope
