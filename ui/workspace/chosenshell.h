// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/shell.h"

#include <QString>

namespace etcdscope {

/// The shell whose syntax is used for generated commands that run on this computer. Thread-safe.
[[nodiscard]] Shell chosenShell();
void setChosenShell(Shell shell);

/// Commands that are run on a member are always for a POSIX shell. Returns a sentence that says so, or
/// nothing if the user has chosen that shell anyway.
[[nodiscard]] QString memberShellNote();
/// Returns the commands with memberShellNote() as a comment above them.
[[nodiscard]] QString withMemberShellNote(const QString &commands);

} // namespace etcdscope
